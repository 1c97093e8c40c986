// Reads a JSON list of texts, and writes a list with the error of the YAML parser of Kubernetes for each, or "".
package main

import (
	"bufio"
	"encoding/json"
	"io"
	"log"
	"os"
	"strings"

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
		if err != nil {
			return err.Error()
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
