// Copyright: (c) 2026, Holdfast contributors
// GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
// SPDX-License-Identifier: GPL-3.0-or-later

package stores

import (
	"context"
	"encoding/json"
	"math"
	"net/http"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/collector/component/componenttest"
	"go.opentelemetry.io/collector/pdata/pcommon"
	"go.opentelemetry.io/collector/pdata/ptrace"
)

// spans returns a batch with a span for each operation.
func spans(operations ...string) ptrace.Traces {
	traces := ptrace.NewTraces()
	resource := traces.ResourceSpans().AppendEmpty()
	resource.Resource().Attributes().PutStr("service.name", "shop")
	resource.Resource().Attributes().PutStr("host", "elsewhere")
	made := resource.ScopeSpans().AppendEmpty().Spans()
	for index, operation := range operations {
		span := made.AppendEmpty()
		span.SetTraceID([16]byte{1})
		span.SetSpanID([8]byte{2, byte(index)})
		span.SetName(operation)
		span.SetStartTimestamp(pcommon.NewTimestampFromTime(at))
		span.SetEndTimestamp(pcommon.NewTimestampFromTime(at.Add(1500 * time.Microsecond)))
	}
	return traces
}

func tracing(t *testing.T, members ...*store) *tracer {
	t.Helper()
	config, _ := configured(t, members...)
	config.Fields = map[string]string{"host": "data-a1"}
	made, err := newTracer(config, componenttest.NewNopTelemetrySettings())
	if err != nil {
		t.Fatal(err)
	}
	return made
}

// operations lists those of the spans that are stored.
func operations(from *store) []string {
	var found []string
	for id, document := range from.documents {
		if strings.Contains(id, "-span-") {
			found = append(found, document["operationName"].(string))
		}
	}
	slices.Sort(found)
	return found
}

func TestSpansAreStoredOnceWhateverIsSentAgain(t *testing.T) {
	member := newStore(t)
	member.answered = func(request int) bool { return request != 1 }
	made := tracing(t, member)
	if made.push(context.Background(), spans("order", "pay")) == nil {
		t.Error("an answer that was lost is taken for one")
	}
	if err := made.push(context.Background(), spans("order", "pay")); err != nil {
		t.Error(err)
	}
	if got := operations(member); !slices.Equal(got, []string{"order", "pay"}) {
		t.Errorf("stored are %v", got)
	}
	if count := len(member.documents); count != 4 { // and an operation for each
		t.Errorf("there are %d documents", count)
	}
}

func TestABatchThatIsTooLargeGoesInParts(t *testing.T) {
	member := newStore(t)
	member.most = 1200
	if err := tracing(t, member).push(context.Background(), spans("a", "b", "c", strings.Repeat("d", 2000))); err != nil {
		t.Error(err)
	}
	if got := operations(member); !slices.Equal(got, []string{"a", "b", "c"}) {
		t.Errorf("stored are %v", got)
	}
}

func TestWhatTheStoreWillNeverTakeHoldsNothingBack(t *testing.T) {
	for status, lost := range map[int]bool{http.StatusBadRequest: true, http.StatusTooManyRequests: false, http.StatusForbidden: false} {
		member := newStore(t)
		member.judge = func(document fields) (int, string) {
			if document["operationName"] == "bad" {
				return status, "no"
			}
			return 0, ""
		}
		if err := tracing(t, member).push(context.Background(), spans("good", "bad")); (err == nil) != lost {
			t.Errorf("status %d: %v", status, err)
		}
		if got := operations(member); !slices.Equal(got, []string{"good"}) {
			t.Errorf("status %d: stored are %v", status, got)
		}
	}
}

func TestASpanHasTheFormThatJaegerReads(t *testing.T) {
	traces := spans("order")
	span := traces.ResourceSpans().At(0).ScopeSpans().At(0).Spans().At(0)
	span.SetParentSpanID([8]byte{3})
	span.SetKind(ptrace.SpanKindServer)
	span.Status().SetCode(ptrace.StatusCodeError)
	attributes := span.Attributes()
	attributes.PutStr("db.url", "postgres://app:hunter2@db/x")
	attributes.PutInt("rows", 1<<60)
	attributes.PutDouble("share", 0.5)
	attributes.PutDouble("none", math.NaN())
	attributes.PutEmptyBytes("raw").FromRaw([]byte{255})
	attributes.PutEmptySlice("list").AppendEmpty().SetInt(1)
	event := span.Events().AppendEmpty()
	event.SetName("retry")
	event.SetTimestamp(span.StartTimestamp())

	made := &tracer{prefix: "x-", always: map[string]string{"host": "data-a1"}}
	documents := made.documents(traces, at)
	if index := string(documents[0].index); index != "x-jaeger-span-"+at.Format("2006.01.02") {
		t.Errorf("the index is %s", index)
	}
	want := `{"traceID":"01000000000000000000000000000000","spanID":"0200000000000000","operationName":"order",
		"references":[{"refType":"CHILD_OF","traceID":"01000000000000000000000000000000","spanID":"0300000000000000"}],
		"duration":1500,
		"tags":[{"key":"db.url","type":"string","value":"postgres://app:***@db/x"},{"key":"error","type":"bool","value":true},
			{"key":"list","type":"string","value":"[1]"},{"key":"none","type":"string","value":"NaN"},
			{"key":"raw","type":"binary","value":"ff"},{"key":"rows","type":"int64","value":1152921504606846976},
			{"key":"share","type":"float64","value":0.5},{"key":"span.kind","type":"string","value":"server"}],
		"process":{"serviceName":"shop","tags":[{"key":"host","type":"string","value":"data-a1"}]}}`
	got, expected := fields{}, fields{}
	if err := json.Unmarshal(documents[0].body, &got); err != nil {
		t.Fatal(err)
	}
	if err := json.Unmarshal([]byte(want), &expected); err != nil {
		t.Fatal(err)
	}
	if start := int64(got["startTime"].(float64)); start != at.UnixMicro() || int64(got["startTimeMillis"].(float64)) != at.UnixMilli() {
		t.Errorf("it starts at %d", start)
	}
	field := got["logs"].([]any)[0].(map[string]any)["fields"].([]any)[0].(map[string]any)
	if field["key"] != "event" || field["value"] != "retry" {
		t.Errorf("its event is %v", field)
	}
	for _, checked := range []string{"startTime", "startTimeMillis", "logs"} {
		delete(got, checked)
	}
	slices.SortFunc(got["tags"].([]any), func(one, other any) int {
		return strings.Compare(one.(map[string]any)["key"].(string), other.(map[string]any)["key"].(string))
	})
	if !reflect.DeepEqual(got, expected) {
		t.Errorf("got\n%v, expected\n%v", got, expected)
	}
}

func TestAWrongClockMakesNoIndexThatStaysForEver(t *testing.T) {
	made := &tracer{}
	for _, now := range []time.Time{at.AddDate(-10, 0, 0), at.AddDate(10, 0, 0)} {
		if index := string(made.documents(spans("order"), now)[0].index); index != "jaeger-span-"+now.Format("2006.01.02") {
			t.Errorf("the index is %s", index)
		}
	}
}
