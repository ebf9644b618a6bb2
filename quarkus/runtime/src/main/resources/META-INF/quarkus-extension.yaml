name: Trefoil
metadata:
  keywords: [trefoil, key-value, transactions, locks]
  categories: [data]
  status: preview
  config: [quarkus.trefoil.]
