// Copyright: (c) 2026, Holdfast contributors
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package stores

import (
	"compress/gzip"
	"context"
	"encoding/json"
	"encoding/pem"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/collector/component/componenttest"
)

// kept is what a test's Loki has: lines by their labels, each with its time and its other fields.
type kept map[string]map[string]string

// newTarget returns an exporter to a server that answers as Loki's documentation says, which refuses what refuse names.
func newTarget(t *testing.T, refuse func(line string, at time.Time) bool) (*loki, kept) {
	t.Helper()
	found := kept{}
	server := httptest.NewTLSServer(http.HandlerFunc(func(to http.ResponseWriter, request *http.Request) {
		packed, err := gzip.NewReader(request.Body)
		var body struct {
			Streams []struct {
				Stream map[string]string
				Values [][]any
			}
		}
		if err != nil || json.NewDecoder(packed).Decode(&body) != nil || request.URL.Path != "/loki/api/v1/push" ||
			request.Header.Get("X-Scope-OrgID") != "lab" {
			to.WriteHeader(http.StatusNotFound)
			return
		}
		status := http.StatusNoContent
		for _, stream := range body.Streams {
			labels, _ := json.Marshal(stream.Stream)
			for _, value := range stream.Values {
				nanoseconds, _ := strconv.ParseInt(value[0].(string), 10, 64)
				if refuse != nil && refuse(value[1].(string), time.Unix(0, nanoseconds)) {
					status = http.StatusBadRequest
					continue
				}
				if found[string(labels)] == nil {
					found[string(labels)] = map[string]string{}
				}
				rest, _ := json.Marshal(value[2])
				found[string(labels)][value[1].(string)] = string(rest)
			}
		}
		to.WriteHeader(status)
	}))
	t.Cleanup(server.Close)
	config := lokiDefaults().(*LokiConfig)
	config.Endpoints, config.Tenant = []string{server.URL}, "lab"
	config.Fields = map[string]string{"host": "data-a1"}
	config.CAFile = filepath.Join(t.TempDir(), "ca.pem")
	write(t, config.CAFile, string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})))
	made, err := newLoki(config, componenttest.NewNopTelemetrySettings())
	if err != nil {
		t.Fatal(err)
	}
	return made, found
}

func TestLokiGetsFewLabelsAndAllElseAsFields(t *testing.T) {
	made, found := newTarget(t, nil)
	if err := made.push(context.Background(), lines(`{"msg":"x","level":"warning","http.status":500,"token":"abc"}`, "y")); err != nil {
		t.Fatal(err)
	}
	one, other := found[`{"host":"data-a1","level":"warn","tier":"long"}`], found[`{"host":"data-a1","tier":"long"}`]
	if !maps.Equal(one, map[string]string{"x": `{"http_status":"500","token":"***"}`}) || !maps.Equal(other, map[string]string{"y": `{}`}) {
		t.Errorf("got %v", found)
	}
}

func TestALineWithoutAMessageIsFoundByWhatItSays(t *testing.T) {
	made, found := newTarget(t, nil)
	if err := made.push(context.Background(), lines(`{"path":"/cart","status":404}`, "")); err != nil {
		t.Fatal(err)
	}
	said := `{"path":"/cart","status":"404"}`
	if got := found[`{"host":"data-a1","tier":"long"}`]; !maps.Equal(got, map[string]string{said: said, "": `{}`}) {
		t.Errorf("got %v", found)
	}
}

func TestALineThatLokiRefusesHoldsNoOtherBack(t *testing.T) {
	// A line that is too old is taken with the time of now, and one that is never accepted is dropped.
	made, found := newTarget(t, func(line string, its time.Time) bool {
		return line == "never" || line == "old" && its.Equal(at)
	})
	if err := made.push(context.Background(), lines("a", "old", "b", "never", "c")); err != nil {
		t.Fatal(err)
	}
	got := found[`{"host":"data-a1","tier":"long"}`]
	if len(got) != 4 || got["never"] != "" || !strings.Contains(got["old"], at.Format(time.RFC3339Nano)) {
		t.Errorf("got %v", got)
	}
}

func TestLokiIsAskedAgainWhileItIsAway(t *testing.T) {
	made, _ := newTarget(t, nil)
	made.headers["X-Scope-OrgID"] = "another" // which gets another status than 400
	if err := made.push(context.Background(), lines("a")); err == nil || !strings.Contains(err.Error(), "status 404") {
		t.Errorf("got %v", err)
	}
}
