// Uses a Trefoil cluster over HTTP. Needs only the standard library.
package main

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/url"
	"os"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

type object = map[string]any

var nodes = []string{"http://localhost:8080", "http://localhost:8081", "http://localhost:8082"}
var node atomic.Uint32
var client = http.Client{Timeout: 10 * time.Second}

// call asks one node after the other for 30 s. It fails unless the status is a success or is expected.
func call(method, path string, query url.Values, body string, header http.Header, expect int) (*http.Response, []byte, error) {
	if token := os.Getenv("TREFOIL_TOKEN"); token != "" {
		header.Set("Authorization", "Bearer "+token)
	}
	if method != "GET" && path != "/v1/kv:batch" { // The same in each attempt, so a write is done only once.
		header.Set("Idempotency-Key", randomID())
	}
	for deadline := time.Now().Add(30 * time.Second); ; time.Sleep(200 * time.Millisecond) {
		request, err := http.NewRequest(method, nodes[int(node.Load())%len(nodes)]+path+"?"+query.Encode(), strings.NewReader(body))
		if err != nil {
			return nil, nil, err
		}
		request.Header = header
		answer, err := client.Do(request)
		var text []byte
		if err == nil {
			text, err = io.ReadAll(answer.Body)
			answer.Body.Close()
		}
		if err == nil {
			status := answer.StatusCode
			if status < 300 || status == expect {
				return answer, text, nil
			}
			if err = fmt.Errorf("%s %s: %s", method, path, text); status < 500 && status != 408 && status != 429 {
				return nil, nil, err
			}
		}
		if time.Now().After(deadline) {
			return nil, nil, err // A write may or may not have been done.
		}
		node.Add(1)
	}
}

func randomID() string {
	id := make([]byte, 16)
	rand.Read(id)
	return fmt.Sprintf("%x", id)
}

// get returns the value and its ETag; both are empty if the key has no value.
func get(key string) (value, etag string, err error) {
	answer, text, err := call("GET", "/v1/kv", url.Values{"key": {key}}, "", http.Header{}, 404)
	if err != nil || answer.StatusCode == 404 {
		return "", "", err
	}
	return string(text), answer.Header.Get("ETag"), nil
}

// put reports whether the value was written.
func put(key, value string, condition http.Header) (bool, error) {
	answer, _, err := call("PUT", "/v1/kv", url.Values{"key": {key}}, value, condition, 412)
	return err == nil && answer.StatusCode != 412, err
}

// update is compare-and-set: it begins again if another client has written the key in between.
func update(key string, change func(string) string) (string, error) {
	for {
		old, etag, err := get(key)
		if err != nil {
			return "", err
		}
		changed, condition := change(old), http.Header{"If-Match": {etag}}
		if etag == "" {
			condition = http.Header{"If-None-Match": {"*"}}
		}
		if written, err := put(key, changed, condition); written || err != nil {
			return changed, err
		}
	}
}

// transaction reports whether all operations took effect. If not, none did.
func transaction(operations ...object) (bool, error) {
	body, _ := json.Marshal(object{"operations": operations})
	answer, _, err := call("POST", "/v1/kv:transaction", nil, string(body), http.Header{}, 412)
	return err == nil && answer.StatusCode != 412, err
}

// batch returns one outcome for each operation, with a status of its own. Each write gets its own idempotency key.
func batch(operations ...object) ([]object, error) {
	for _, each := range operations {
		if each["method"] != "GET" {
			each["idempotencyKey"] = randomID()
		}
	}
	body, _ := json.Marshal(object{"operations": operations})
	var result struct{ Outcomes []object }
	_, text, err := call("POST", "/v1/kv:batch", nil, string(body), http.Header{}, 0)
	if err == nil {
		err = json.Unmarshal(text, &result)
	}
	return result.Outcomes, err
}

// A page is the answer to a poll or to a listing.
type page struct {
	Changes, Keys  []struct{ Event, Key, Value string }
	Resumed        bool
	Position, Next string
}

func ask(path string, query url.Values) (result page, err error) {
	query.Set("values", "true")
	_, text, err := call("GET", path, query, "", http.Header{}, 0)
	if err == nil {
		err = json.Unmarshal(text, &result)
	}
	return result, err
}

// follow keeps all keys and values under a prefix in a map. It never returns.
func follow(prefix string, copy *sync.Map) {
	for since := ""; ; {
		poll, err := ask("/v1/watch", url.Values{"prefix": {prefix}, "since": {since}, "wait": {"5s"}})
		if err == nil && !poll.Resumed { // Changes may be missing, so list the keys.
			err = list(prefix, copy)
		}
		if since = poll.Position; err != nil {
			log.Print(err)
			since = ""
			time.Sleep(time.Second)
		}
		for _, change := range poll.Changes {
			if change.Event == "put" {
				copy.Store(change.Key, change.Value)
			} else {
				copy.Delete(change.Key)
			}
		}
	}
}

func list(prefix string, copy *sync.Map) error {
	listed := map[any]bool{}
	for query := (url.Values{"prefix": {prefix}}); ; {
		page, err := ask("/v1/kv", query)
		if err != nil {
			return err
		}
		for _, entry := range page.Keys {
			copy.Store(entry.Key, entry.Value)
			listed[entry.Key] = true
		}
		if query.Set("after", page.Next); page.Next == "" {
			break
		}
	}
	copy.Range(func(key, _ any) bool {
		if !listed[key] {
			copy.Delete(key)
		}
		return true
	})
	return nil
}

func must[T any](result T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return result
}

func main() {
	if given := os.Getenv("TREFOIL_ENDPOINT"); given != "" {
		nodes = strings.Split(given, ",")
	}
	const shop = "läden/go/"
	var copy sync.Map
	go follow(shop, &copy)
	must(put(shop+"Åland", "Tee ☘", http.Header{}))
	outcomes := must(batch(object{"method": "PUT", "key": shop + "stock", "value": "0"}, object{"method": "GET", "key": shop + "Åland"}))
	item, etag, err := get(shop + "Åland")
	fmt.Println("read:", must(item, err))
	fmt.Println("batch:", outcomes[0]["status"], outcomes[1]["status"])
	var stock string
	for i := 0; i < 20; i++ { // Kill a node meanwhile.
		stock = must(update(shop+"stock", func(old string) string {
			number, _ := strconv.Atoi(old)
			return strconv.Itoa(number + 1)
		}))
		time.Sleep(200 * time.Millisecond)
	}
	fmt.Println("stock:", stock)
	if !must(transaction(
		object{"method": "DELETE", "key": shop + "Åland", "ifMatch": etag},
		object{"method": "POST", "key": shop + "stock", "add": -1, "min": 0},
		object{"method": "PUT", "key": shop + "東京", "value": item})) {
		log.Fatal("sold: no")
	}
	fmt.Println("sold: yes")
	at := func(name string) any { value, _ := copy.Load(shop + name); return value }
	for at("Åland") != nil || at("stock") != "19" || at("東京") != item {
		time.Sleep(100 * time.Millisecond)
	}
	for _, name := range []string{"stock", "東京"} {
		fmt.Println("copy:", shop+name, "=", at(name))
	}
}
