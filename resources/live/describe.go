// SPDX-License-Identifier: GPL-3.0-or-later

// Turns any value of a lab into JSON, private fields too, for server.go.

package main

import (
	"container/list"
	"encoding/json"
	"fmt"
	"math"
	"path"
	"reflect"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"
	"unsafe"

	"lab/labrpc"
)

type detail int

const (
	everything  detail = iota
	exported           // only what gob carries to the other side
	fingerprint        // no JSON, but quick, and it differs whenever the JSON would
)

// A shape is what has to be found out only once about a type.
type shape struct {
	hidden bool // machinery, not state
	flat   bool // its own bytes tell whether it changed
	atomic bool
	names  map[uint64]string // of an integer type with a String method: those seen so far
	fields []field
	lock   int // the field that leads to a struct's mutex, or -1
}

type field struct {
	index   int
	key     []byte
	private bool
	inline  bool // embedded: its fields are shown as the lab writes them, as those of the outer struct
}

var (
	mutexType    = reflect.TypeOf((*sync.Mutex)(nil)).Elem()
	rwMutexType  = reflect.TypeOf((*sync.RWMutex)(nil)).Elem()
	condType     = reflect.TypeOf((*sync.Cond)(nil)).Elem()
	lockerType   = reflect.TypeOf((*sync.Locker)(nil)).Elem()
	stringerType = reflect.TypeOf((*fmt.Stringer)(nil)).Elem()
	listType     = reflect.TypeOf(list.List{})
	timeType     = reflect.TypeOf(time.Time{})
	durationType = reflect.TypeOf(time.Duration(0))
	labRoot      = path.Dir(reflect.TypeOf((*labrpc.ClientEnd)(nil)).Elem().PkgPath())

	// Needs no lock: there is one thread, and nobody waits while using it.
	shapes = map[reflect.Type]*shape{}
)

func isMachinery(t reflect.Type) bool {
	home, name := t.PkgPath(), strings.ToLower(t.Name())
	top := strings.Split(home, "/")[0]
	switch top {
	case "sync", "time", "math", "log", "os", "io", "bufio", "context", "net", "testing", "encoding", "internal", "runtime":
		return true
	}
	if strings.Contains(top, ".") && !strings.HasPrefix(home, labRoot) { // somebody's logger or lock
		return true
	}
	return name == "clientend" || name == "persister" ||
		reflect.PtrTo(t).Implements(lockerType) && (strings.HasSuffix(name, "mutex") || strings.HasSuffix(name, "lock"))
}

func shapeOf(t reflect.Type) *shape {
	if known := shapes[t]; known != nil {
		return known
	}
	s := &shape{lock: -1}
	shapes[t] = s // before its parts, which may lead back to it
	switch t.Kind() {
	case reflect.Chan, reflect.Func, reflect.UnsafePointer, reflect.Complex64, reflect.Complex128:
		s.hidden = true
	case reflect.Ptr, reflect.Slice, reflect.Array, reflect.Map:
		s.hidden = shapeOf(t.Elem()).hidden
	case reflect.Interface:
		s.hidden = isMachinery(t)
	case reflect.Struct:
		_, loads := reflect.PtrTo(t).MethodByName("Load")
		s.atomic = loads && path.Base(t.PkgPath()) == "atomic"
		if s.flat = t == timeType; !s.flat && !s.atomic {
			if s.hidden = isMachinery(t); !s.hidden {
				s.findFields(t)
			}
			s.findLock(t)
		}
	case reflect.Bool, reflect.String, reflect.Float32, reflect.Float64:
		s.flat = true
	default:
		s.flat = true
		// Terms and indexes stay numbers however they like to be printed: the host counts with them.
		name := strings.ToLower(t.Name())
		if reflect.PtrTo(t).Implements(stringerType) && !strings.Contains(name, "term") && !strings.Contains(name, "index") {
			s.names = map[uint64]string{}
		}
	}
	return s
}

func (s *shape) findFields(t reflect.Type) {
	flat := true
	for i := 0; i < t.NumField(); i++ {
		f := t.Field(i)
		part := shapeOf(f.Type)
		if part.hidden || f.Name == "_" {
			continue
		}
		// An empty interface in an entry is its command, which nobody changes in place.
		flat = flat && (part.flat || f.Type.Kind() == reflect.Interface && f.Type.NumMethod() == 0)
		s.fields = append(s.fields, field{i, append(appendString(nil, f.Name), ':'), f.PkgPath != "", canInline(t, f)})
	}
	s.flat, s.hidden = flat, len(s.fields) == 0 && t.NumField() > 0
}

func canInline(outer reflect.Type, f reflect.StructField) bool {
	inner := f.Type
	if inner.Kind() == reflect.Ptr {
		inner = inner.Elem()
	}
	if !f.Anonymous || inner.Kind() != reflect.Struct || len(shapeOf(inner).fields) == 0 {
		return false
	}
	for _, part := range shapeOf(inner).fields {
		if found, unique := outer.FieldByName(inner.Field(part.index).Name); !unique || len(found.Index) != 2 {
			return false
		}
	}
	return true
}

// The lab's skeleton calls it mu; else it is the first thing that can be locked.
func (s *shape) findLock(t reflect.Type) {
	for i := 0; i < t.NumField(); i++ {
		f := t.Field(i)
		locks := f.Type.Implements(lockerType) || reflect.PtrTo(f.Type).Implements(lockerType)
		if f.Name == "mu" || locks && s.lock < 0 {
			s.lock = i
		}
	}
}

type describer struct {
	text    []byte
	detail  detail
	inside  []visit // a value that contains itself is null the second time
	entered int
}

type visit struct {
	address uintptr
	of      reflect.Type
}

func describe(text []byte, v reflect.Value, detail detail) []byte {
	d := describer{text: text, detail: detail}
	d.value(v)
	return d.text
}

func (d *describer) put(text string) {
	d.text = append(d.text, text...)
}

// Puts a comma, unless the list or object has only just begun.
func (d *describer) next() {
	if last := d.text[len(d.text)-1]; last != '{' && last != '[' {
		d.put(",")
	}
}

// Describes what v refers to, unless that would go on for ever, or nearly so in a web of pointers.
func (d *describer) enter(v reflect.Value, content func()) bool {
	here := visit{v.Pointer(), v.Type()}
	for _, outer := range d.inside {
		if outer == here {
			return false
		}
	}
	if d.entered++; d.entered > 200000 || len(d.inside) > 1000 {
		return false
	}
	d.inside = append(d.inside, here)
	content()
	d.inside = d.inside[:len(d.inside)-1]
	return true
}

func (d *describer) value(v reflect.Value) {
	if !v.IsValid() || !d.shown(v, shapeOf(v.Type())) {
		d.put("null")
	}
}

func (d *describer) shown(v reflect.Value, s *shape) bool {
	if s.hidden {
		return false
	}
	switch v.Kind() {
	case reflect.Bool:
		d.text = strconv.AppendBool(d.text, v.Bool())
	case reflect.String:
		d.text = appendString(d.text, v.String())
	case reflect.Float32, reflect.Float64:
		if math.IsNaN(v.Float()) || math.IsInf(v.Float(), 0) {
			return false
		}
		d.text = strconv.AppendFloat(d.text, v.Float(), 'g', -1, v.Type().Bits())
	case reflect.Int, reflect.Int8, reflect.Int16, reflect.Int32, reflect.Int64:
		if !d.named(v, s, uint64(v.Int())) {
			d.text = strconv.AppendInt(d.text, v.Int(), 10)
		}
	case reflect.Interface:
		if v.Elem().Kind() == reflect.Int && spelled(int(v.Elem().Int())) != "" {
			d.text = appendString(d.text, spelled(int(v.Elem().Int())))
		} else {
			d.value(v.Elem())
		}
	case reflect.Ptr:
		return !v.IsNil() && d.enter(v, func() { d.value(v.Elem()) })
	case reflect.Slice:
		return d.enter(v, func() { d.list(v) })
	case reflect.Array:
		d.list(v)
	case reflect.Map:
		return d.enter(v, func() { d.table(v) })
	case reflect.Struct:
		d.record(v, s)
	default:
		if !d.named(v, s, v.Uint()) {
			d.text = strconv.AppendUint(d.text, v.Uint(), 10)
		}
	}
	return true
}

// Puts the name of a number that has one. String is called on a copy, from which it cannot reach the Raft or its lock.
func (d *describer) named(v reflect.Value, s *shape, number uint64) bool {
	if s.names == nil || d.detail != everything { // the host makes messages up like those it has seen, so theirs stay numbers
		return false
	}
	name, known := s.names[number]
	if !known {
		func() {
			defer func() { _ = recover() }() // a value without a name stays a number
			name = copyOf(v).Addr().Interface().(fmt.Stringer).String()
		}()
		if v.Type() != durationType {
			s.names[number] = name
		}
	}
	if name != "" {
		d.text = appendString(d.text, name)
	}
	return name != ""
}

func (d *describer) list(v reflect.Value) {
	element := v.Type().Elem()
	size := v.Len() * int(element.Size())
	switch {
	case element.Kind() == reflect.Uint8 && shapeOf(element).names == nil:
		d.put(`{"bytes":` + strconv.Itoa(v.Len()) + "}")
	case d.detail == fingerprint && v.Kind() == reflect.Slice && shapeOf(element).flat && size > 0 && size < 1<<30:
		d.put(strconv.Itoa(size) + ":")
		d.text = append(d.text, (*[1 << 30]byte)(unsafe.Pointer(v.Pointer()))[:size:size]...)
	default:
		d.put("[")
		for i := 0; i < v.Len(); i++ {
			d.next()
			d.value(v.Index(i))
		}
		d.put("]")
	}
}

func (d *describer) table(v reflect.Value) {
	type row struct {
		key   string
		value reflect.Value
	}
	rows := make([]row, 0, v.Len())
	for each := v.MapRange(); each.Next(); {
		key := each.Key().String()
		if each.Key().Kind() != reflect.String {
			inner := describer{inside: d.inside, entered: d.entered}
			inner.value(each.Key())
			key, d.entered = strings.Trim(string(inner.text), `"`), inner.entered
		}
		rows = append(rows, row{key, each.Value()})
	}
	numbers := v.Type().Key().Kind() != reflect.String
	sort.Slice(rows, func(a, b int) bool {
		if numbers && len(rows[a].key) != len(rows[b].key) { // 9 before 10
			return len(rows[a].key) < len(rows[b].key)
		}
		return rows[a].key < rows[b].key
	})
	d.put("{")
	for _, r := range rows {
		d.next()
		d.text = append(appendString(d.text, r.key), ':')
		d.value(r.value)
	}
	d.put("}")
}

func (d *describer) record(v reflect.Value, s *shape) {
	if !v.CanAddr() {
		v = copyOf(v)
	}
	switch {
	case s.atomic:
		d.value(v.Addr().MethodByName("Load").Call(nil)[0])
	case v.Type() == listType: // its links lead everywhere in two directions
		d.put("[")
		for e := v.Addr().Interface().(*list.List).Front(); e != nil; e = e.Next() {
			d.next()
			d.value(reflect.ValueOf(e.Value))
		}
		d.put("]")
	case v.Type() != timeType:
		d.put("{")
		d.fields(v, s)
		d.put("}")
	case v.Addr().Interface().(*time.Time).IsZero():
		d.put(`"never"`)
	default:
		since := v.Addr().Interface().(*time.Time).Sub(origin)
		d.put(`"` + strconv.FormatFloat(since.Seconds(), 'f', 3, 64) + ` s"`)
	}
}

func (d *describer) fields(v reflect.Value, s *shape) {
	for _, f := range s.fields {
		part := v.Field(f.index)
		if f.private {
			if d.detail == exported {
				continue
			}
			part = reflect.NewAt(part.Type(), unsafe.Pointer(part.UnsafeAddr())).Elem()
		}
		switch {
		case !f.inline:
			d.next()
			d.text = append(d.text, f.key...)
			d.value(part)
		case part.Kind() == reflect.Struct:
			d.fields(part, shapeOf(part.Type()))
		case !part.IsNil():
			d.enter(part, func() { d.fields(part.Elem(), shapeOf(part.Type().Elem())) })
		}
	}
}

func copyOf(v reflect.Value) reflect.Value {
	made := reflect.New(v.Type()).Elem()
	made.Set(v)
	return made
}

func appendString(text []byte, s string) []byte {
	for i := 0; i < len(s); i++ {
		if c := s[i]; c < ' ' || c > '~' || c == '"' || c == '\\' {
			quoted, _ := json.Marshal(s)
			return append(text, quoted...)
		}
	}
	return append(append(append(text, '"'), s...), '"')
}
