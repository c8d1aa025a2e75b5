// The flags that API server, controller manager and scheduler share. None of them is simulated.

export const COMMON_FLAGS = `
  allow-metric-labels:map=[ allow-metric-labels-manifest disable-http2-serving:bool=false disabled-metrics:strings
  emulated-version:strings http2-max-streams-per-connection:int log-flush-frequency:duration=5s
  log-json-info-buffer-size log-json-split-stream:bool=false log-text-info-buffer-size log-text-split-stream:bool=false
  logging-format=text permit-address-sharing:bool=false permit-port-sharing:bool=false profiling:bool=true
  requestheader-uid-headers:strings show-hidden-metrics-for-version tls-cipher-suites:strings tls-min-version
  tls-sni-cert-key:stringArray=[ v:uint=0 vmodule`;
