/// The commands on several keys, and on all keys of a database.
package io.trefoil.resp.keyspace;
