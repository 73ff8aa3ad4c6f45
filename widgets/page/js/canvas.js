// SPDX-License-Identifier: GPL-3.0-or-later
// Puts the program's pictures on a canvas. widgets/page/DrawList.h says what the numbers mean.

const weights = [400, 500, 600, 700];
const family = '"Inter Tabular", system-ui, sans-serif';
/** @type {any} The compiler's description of a canvas lacks `fontKerning`. */
let context;
/** @type {any} */
const ruler = document.createElement("canvas").getContext("2d");

const colors = new Map();
function color(number) {
  let text = colors.get(number);
  if (!text) colors.set(number, text = "#" + number.toString(16).padStart(8, "0"));
  return text;
}

function box(x, y, width, height, radius) {
  context.moveTo(x + radius, y);
  context.arcTo(x + width, y, x + width, y + height, radius);
  context.arcTo(x + width, y + height, x, y + height, radius);
  context.arcTo(x, y + height, x, y, radius);
  context.arcTo(x, y, x + width, y, radius);
  context.closePath();
}

/** Draws one shape whose numbers begin at `i`; gives back where the next order begins. */
const shapes = [
  null,
  (n, i) => { context.arc(n[i], n[i + 1], n[i + 2], 0, 2 * Math.PI); return i + 3; },
  (n, i) => { context.arc(n[i], n[i + 1], n[i + 2], n[i + 3], n[i + 3] + n[i + 4]); return i + 5; },
  (n, i) => {
    const end = i + 2 + 2 * n[i + 1];
    for (let at = i + 2; at < end; at += 2) context.lineTo(n[at], n[at + 1]);
    if (n[i]) context.closePath();
    return end;
  },
  (n, i) => {
    context.moveTo(n[i], n[i + 1]);
    context.bezierCurveTo(n[i + 2], n[i + 3], n[i + 4], n[i + 5], n[i + 6], n[i + 7]);
    return i + 8;
  },
  (n, i) => {
    const [x, y, width, height, radius, angle] = n.subarray(i, i + 6);
    if (angle) {
      context.save();
      context.translate(x + width / 2, y + height / 2);
      context.rotate(angle);
      box(-width / 2, -height / 2, width, height, radius);
      context.restore();
    } else {
      box(x, y, width, height, radius);
    }
    return i + 6;
  },
];

/** Begins a part: a rectangle of its own, from which nothing stands out. */
function beginPart(n, i) {
  context.restore();
  context.save();
  context.beginPath();
  context.rect(n[i], n[i + 1], n[i + 2], n[i + 3]);
  context.clip();
  context.translate(n[i], n[i + 1]);
  context.fillStyle = color(n[i + 4]);
  context.fillRect(0, 0, n[i + 2], n[i + 3]);
  return i + 5;
}

/** Lines have round ends, dashes flat ones, and a dash without length is a round dot. */
function setStroke(n, i) {
  const [line, width, dash, gap] = n.subarray(i + 1, i + 5);
  context.strokeStyle = color(line);
  context.lineWidth = width;
  context.lineCap = gap > 0 && dash > 0 ? "butt" : "round";
  context.lineJoin = "round";
  context.setLineDash(gap > 0 ? [dash || 0.001, gap] : []);
}

// A phone has nine pixels for each point, and filling them takes longer than all else in a frame. So a moving picture has fewer,
// and fewer still where that is not enough. A picture that stands still always has all.
const ratios = [2, 1.5, 1];
/** In milliseconds. */
const slowFrame = 27;
/** `finest` is how long a frame took with the most pixels. */
let coarseness = 0, frames = [], finest = 0, isSettled = false;

/** Hears how long a frame of playback took. */
export function noteFrame(milliseconds) {
  const enough = 12;
  if (isSettled || frames.push(milliseconds) < enough) return;
  // Without the longest: one hitch is not slowness.
  const usual = frames.sort((a, b) => a - b).slice(0, -1).reduce((sum, each) => sum + each) / (enough - 1);
  frames = [];
  if (usual <= slowFrame) return;
  if (coarseness === 0) finest = usual;
  // Fewer pixels do not help a phone that saves power: it shows 30 frames a second in any case.
  isSettled = coarseness === ratios.length - 1 && Math.abs(usual - finest) < 0.5;
  coarseness = isSettled ? 0 : Math.min(coarseness + 1, ratios.length - 1);
}

/** Draws the program's list of orders. */
export function paint(canvas, n, text, isMoving) {
  // Whatever made it slow may be over when it plays again.
  if (!isMoving) [coarseness, frames, isSettled] = [0, [], false];
  const ratio = Math.min(window.devicePixelRatio || 1, isMoving ? ratios[coarseness] : Infinity);
  const width = Math.round(canvas.clientWidth * ratio), height = Math.round(canvas.clientHeight * ratio);
  if (canvas.width !== width || canvas.height !== height) [canvas.width, canvas.height] = [width, height];
  context = canvas.getContext("2d", { alpha: false });
  context.setTransform(ratio, 0, 0, ratio, 0, 0);
  context.fontKerning = "none";
  context.save();
  for (let i = 0; i < n.length;) {
    const kind = n[i++];
    if (kind === 0) {
      i = beginPart(n, i);
    } else if (kind === 6) {
      const [x, y, size, weight, begin, end] = n.subarray(i + 5, i + 11);
      context.fillStyle = color(n[i]);
      write(text.slice(begin, end), x, y, size, weight);
      i += 11;
    } else {
      context.beginPath();
      const next = shapes[kind](n, i + 5);
      if (n[i] % 256) {
        context.fillStyle = color(n[i]);
        context.fill();
      }
      if (n[i + 2] > 0 && n[i + 1] % 256) {
        setStroke(n, i);
        context.stroke();
      }
      i = next;
    }
  }
  context.restore();
}

/** @type {boolean | undefined} */
let roundsWidths;

/** WebKit rounds each letter's width to whole pixels, so the pieces of a text would not meet. It gets a large font, scaled down.
 * @param {string} text @param {number} x @param {number} y @param {number} size @param {number} weight */
function write(text, x, y, size, weight) {
  roundsWidths ??= [..."mS1"].every(letter => Number.isInteger(widthOf(letter, 100, 0)));
  context.font = `${weights[weight]} ${roundsWidths ? 100 : size}px ${family}`;
  if (!roundsWidths) return context.fillText(text, x, y);
  context.save();
  context.transform(size / 100, 0, 0, size / 100, x, y);
  context.fillText(text, 0, 0);
  context.restore();
}

/** Draws a line of the reader's over the last picture: x and y in turn. */
export function paintLine(points) {
  context.save();
  context.beginPath();
  for (let i = 0; i < points.length; i += 2) context.lineTo(points[i], points[i + 1]);
  context.strokeStyle = "#d22";
  context.lineWidth = 3;
  context.setLineDash([8, 6]);
  context.stroke();
  context.restore();
}

export function widthOf(text, size, weight) {
  ruler.font = `${weights[weight]} 100px ${family}`;
  ruler.fontKerning = "none";
  return ruler.measureText(text).width * size / 100;
}

export const loadFonts = () => Promise.all(weights.map(weight => document.fonts.load(`${weight} 16px "Inter Tabular"`)));
