package porcupine

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"
)

// Checks the history that each line of the standard input names, with the parser and the model of
// Porcupine's own tests. Answers with the verdict, and with the nanoseconds that CheckEvents and
// CheckOperations took.
func TestTakeTurns(t *testing.T) {
	var name string
	var model Model
	var events []Event
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if name != lines.Text() {
			name = lines.Text()
			model, events = parse(name)
		}
		operations := toOperations(events)
		begin := time.Now()
		linearizable := CheckEvents(model, events)
		middle := time.Now()
		CheckOperations(model, operations)
		end := time.Now()
		fmt.Println(linearizable, middle.Sub(begin).Nanoseconds(), end.Sub(middle).Nanoseconds())
	}
}

// Parses and checks the file that $HISTORY names, so that the whole process can be timed.
func TestOneFile(t *testing.T) {
	fmt.Println(CheckEvents(parse(os.Getenv("HISTORY"))))
}

func parse(name string) (Model, []Event) {
	if strings.HasSuffix(name, ".log") {
		return etcdModel, parseJepsenLog(name)
	}
	return kvModel, parseKvLog(name)
}

func toOperations(events []Event) []Operation {
	operations := make([]Operation, len(events)/2)
	for place, event := range events {
		operation := &operations[event.Id]
		if event.Kind == CallEvent {
			operation.ClientId, operation.Input, operation.Call = event.ClientId, event.Value, int64(place)
		} else {
			operation.Output, operation.Return = event.Value, int64(place)
		}
	}
	return operations
}
