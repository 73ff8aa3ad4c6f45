// SPDX-License-Identifier: GPL-3.0-or-later

// Some labs take only whole numbers as commands, as most of the course's tests give them. Such a lab gets a number that
// spells the command, so that every process can read it back.
package main

import (
	"os"
	"reflect"
	"strings"
)

const (
	letters     = " 0123456789abcdefghijklmnopqrstuvwxyz-_"
	radix       = len(letters) + 1
	mostLetters = 11
	verbSlots   = 8
)

var (
	wantsNumbers = os.Getenv("RAFTARIUM_NUMBERS") != ""
	verbs        = []string{"set ", "get ", "del ", "cas "}
)

// The position of a command's first word among ours, or -1.
func verbOf(text string) int {
	for position, verb := range verbs {
		if strings.HasPrefix(text, verb) {
			return position
		}
	}
	return -1
}

// The command as the lab takes it; false if no number can spell it.
func forLab(text string) (interface{}, bool) {
	verb := verbOf(text)
	if !wantsNumbers || verb < 0 || len(text) > len(verbs[verb])+mostLetters {
		return text, !wantsNumbers
	}
	number := 0
	for _, letter := range text[len(verbs[verb]):] {
		digit := strings.IndexRune(letters, letter) + 1
		if digit == 0 {
			return text, false
		}
		number = number*radix + digit
	}
	return number*verbSlots + verb, true
}

// The command that a number spells; empty if it spells none.
func spelled(number int) string {
	if !wantsNumbers || number < verbSlots || number%verbSlots >= len(verbs) {
		return ""
	}
	text := ""
	for rest := number / verbSlots; rest > 0; rest /= radix {
		if rest%radix == 0 {
			return ""
		}
		text = string(letters[rest%radix-1]) + text
	}
	return verbs[number%verbSlots] + text
}

func commandText(command interface{}) string {
	if text, is := command.(string); is {
		return text
	}
	if number, is := command.(int); is && spelled(number) != "" {
		return spelled(number)
	}
	return string(describe(nil, reflect.ValueOf(command), everything))
}

// Turns the commands in a message that the host has made up into numbers.
func spellCommands(v reflect.Value) {
	switch v.Kind() {
	case reflect.Ptr:
		spellCommands(v.Elem())
	case reflect.Slice:
		for i := 0; i < v.Len(); i++ {
			spellCommands(v.Index(i))
		}
	case reflect.Struct:
		for i := 0; i < v.NumField(); i++ {
			spellCommands(v.Field(i))
		}
	case reflect.Interface:
		if v.CanSet() && v.Elem().Kind() == reflect.String {
			command, _ := forLab(v.Elem().String())
			v.Set(reflect.ValueOf(command))
		}
	}
}
