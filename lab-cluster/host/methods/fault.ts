// Lists, forecasts, applies and repairs faults, and reports what followed.
import { answerFaults, FAULT_ACTIONS, type FaultRequest } from '../../cluster/faults/requests.ts';
import type { Values } from '../../cluster/faults/fault.ts';
import { check, isMap, isText, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const faultParams = {
  action: check<FaultRequest['action']>(`one of ${FAULT_ACTIONS.join(', ')}`, (value) =>
    FAULT_ACTIONS.some((action) => action === value),
  ),
  fault: optional(text),
  target: optional(text),
  parameters: optional(check<Values>('a map of texts', (value) => isMap(value) && Object.values(value).every(isText))),
};

export const fault = defineMethod({
  name: 'fault',
  params: faultParams,
  run: (lab, request) => answerFaults(lab.cluster.faults, request, (input) => void lab.applyFault(input)),
});
