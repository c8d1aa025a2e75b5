// The feature gates that our code asks for. Switching any other gate has no effect, and the component says so.

export const SIMULATED_GATES = [
  // API server
  'StrictIPCIDRValidation',
  // admission and rights
  'MutatingAdmissionPolicy',
  // pods and nodes
  'ImageVolume',
  // controllers and scheduler
  'HPAConfigurableTolerance',
  // devices
  'DynamicResourceAllocation',
] as const;
