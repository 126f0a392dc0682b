// Reads one history a line in the short form, and prints y or n for each: Porcupine's verdict.
package main

import (
	"bufio"
	"fmt"
	"math"
	"os"
	"regexp"
	"strconv"

	"github.com/anishathalye/porcupine"
)

type call struct {
	kind, first, second string
	pending             bool
}

var register = porcupine.Model{
	Init: func() interface{} { return "0" },
	Step: func(state, input, _ interface{}) (bool, interface{}) {
		c := input.(call)
		switch {
		case c.kind == "w":
			return true, c.first
		case c.kind == "c" && state == c.first:
			return true, c.second
		default:
			return c.pending || state == c.first, state
		}
	},
}

func main() {
	pattern := regexp.MustCompile(`(\d+)-(\d*):([rwc])(\d+)>?(\d*)`)
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		var history []porcupine.Operation
		for _, m := range pattern.FindAllStringSubmatch(lines.Text(), -1) {
			from, _ := strconv.ParseInt(m[1], 10, 64)
			to, err := strconv.ParseInt(m[2], 10, 64)
			if err != nil {
				to = math.MaxInt32
			}
			input := call{m[3], m[4], m[5], err != nil}
			history = append(history, porcupine.Operation{Input: input, Call: from, Return: to})
		}
		fmt.Print(map[bool]string{true: "y", false: "n"}[porcupine.CheckOperations(register, history)])
	}
}
