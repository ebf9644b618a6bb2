package io.trefoil.core.register;

import io.trefoil.core.model.ChangeResult;
import io.trefoil.core.model.Key;
import io.trefoil.core.operation.Operation;
import io.trefoil.core.operation.Workspace;
import java.util.SortedSet;

/// Another transaction, made optional, as the group of a pipeline is.
record OptionalTransaction(Operation.Transaction inner) implements Operation.Transaction {
  @Override
  public boolean isOptional() {
    return true;
  }

  @Override
  public SortedSet<Key> keys() {
    return inner.keys();
  }

  @Override
  public boolean needsValue(Key key) {
    return inner.needsValue(key);
  }

  @Override
  public boolean mayWrite() {
    return inner.mayWrite();
  }

  @Override
  public int size() {
    return inner.size();
  }

  @Override
  public int bytes() {
    return inner.bytes();
  }

  @Override
  public ChangeResult run(Workspace workspace) {
    return inner.run(workspace);
  }
}
