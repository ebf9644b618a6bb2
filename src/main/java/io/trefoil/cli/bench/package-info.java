/// `trefoil bench`: measures the speed of a cluster. Begin with [BenchCommand].
package io.trefoil.cli.bench;
