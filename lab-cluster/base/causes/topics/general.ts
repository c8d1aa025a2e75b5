// The causes that fit any object, and the limits of the simulation.
import type { CauseEntries } from '../entry.ts';

export const generalCauses = {
  broken: { meaning: 'An object does not work.', in: { test: true } },
  'component-down': { meaning: 'A component of Kubernetes does not run.', in: { why: true }, origin: 'cluster' },
  'condition-unmet': { meaning: 'The status of an object reports a failure.', in: { why: true } },
  'controller-pending': {
    meaning: 'A controller has not acted on the newest version of an object yet.',
    in: { why: true },
    origin: 'cluster',
  },
  'evidence-deleted': {
    meaning: 'What would show the cause has been deleted, such as the pods of a failed Job.',
    in: { why: true },
    origin: 'gap',
  },
  'fails-now': { meaning: 'An object does not work after a change.', in: { effect: true } },
  'invented-content': {
    meaning: 'A program fails on content that kubelab has made up.',
    in: { why: true },
    origin: 'gap',
  },
  'may-fail': { meaning: 'A change may do harm, depending on your program or your cluster.', in: { effect: true } },
  mistake: { meaning: 'An object has a mistake that `kubelab check` warns about.', in: { why: true } },
  'no-controller': {
    meaning: 'The cluster lacks the controller or add-on that an object needs.',
    in: { why: true, request: true },
    origin: 'cluster',
  },
  'not-simulated': {
    meaning: 'The application needs nodes, storage or a program that the simulation does not have.',
    in: { remark: 'outside-simulation', why: true },
    origin: 'gap',
  },
  'not-tried': { meaning: 'The rehearsal cannot try a part of the application.', in: { remark: true }, origin: 'gap' },
  note: { meaning: 'An object has a remark, but no known failure.', in: { why: true } },
  unexplained: {
    meaning: 'Something fails, and no known cause fits.',
    in: { remark: true, why: true, request: 'unknown' },
    origin: 'gap',
  },
} as const satisfies CauseEntries;
