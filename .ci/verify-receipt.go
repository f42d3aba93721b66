// Verifies a receipt with Go's implementation of signed notes, and prints its text.
// usage: verify-receipt RECEIPT KEYS
package main

import (
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
)

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func main() {
	var verifiers []note.Verifier
	threshold := 0
	for _, line := range strings.Split(string(must(os.ReadFile(os.Args[2]))), "\n") {
		switch name, value, _ := strings.Cut(line, " "); name {
		case "key":
			verifiers = append(verifiers, must(note.NewVerifier(value)))
		case "threshold":
			threshold = must(strconv.Atoi(value))
		}
	}
	receipt := must(note.Open(must(os.ReadFile(os.Args[1])), note.VerifierList(verifiers...)))
	// Open drops repeated signatures, but succeeds with a single one.
	if threshold < 1 || len(receipt.Sigs) < threshold {
		log.Fatalf("%d signatures, threshold %d", len(receipt.Sigs), threshold)
	}
	fmt.Print(receipt.Text)
}
