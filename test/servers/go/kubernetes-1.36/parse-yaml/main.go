// Reads a JSON list of texts, and writes a list with the error of the YAML parser of Kubernetes for each, or "".
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"io"
	"log"
	"os"
	"strings"

	goyaml "go.yaml.in/yaml/v2"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"
)

// Splits and converts the documents as kubeadm and kubectl do.
func refusal(text string) string {
	reader := utilyaml.NewYAMLReader(bufio.NewReader(strings.NewReader(text)))
	for {
		document, err := reader.Read()
		if err == io.EOF {
			return ""
		}
		if err == nil {
			_, err = yaml.YAMLToJSON(document)
		}
		if err == nil {
			err = refusalOfRest(document)
		}
		if err != nil {
			return err.Error()
		}
	}
}

// The conversion stops where the first node ends, such as after an indented first line. The rest would be lost.
func refusalOfRest(document []byte) error {
	decoder := goyaml.NewDecoder(bytes.NewReader(document))
	for {
		var value any
		if err := decoder.Decode(&value); err == io.EOF {
			return nil
		} else if err != nil {
			return err
		}
	}
}

func main() {
	var texts []string
	if err := json.NewDecoder(os.Stdin).Decode(&texts); err != nil {
		log.Fatal(err)
	}
	refusals := make([]string, len(texts))
	for index, text := range texts {
		refusals[index] = refusal(text)
	}
	if err := json.NewEncoder(os.Stdout).Encode(refusals); err != nil {
		log.Fatal(err)
	}
}
