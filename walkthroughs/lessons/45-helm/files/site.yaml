# Your values for the chart lab/web. All others keep their defaults.
replicaCount: 2
message: Hello from my values
