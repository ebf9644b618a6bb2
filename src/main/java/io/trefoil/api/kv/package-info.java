/// Keys and values over HTTP. Begin with [KeyValueRoute].
package io.trefoil.api.kv;
