// Begins to add a control-plane node, or to remove the one named in `remove`. It returns the name of the node at once.
import * as changes from '../../cluster/wiring/control-plane-changes.ts';
import { optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const changeControlPlane = defineMethod({
  name: 'changeControlPlane',
  params: { remove: optional(text) },
  run: (lab, { remove }) => changes.changeControlPlane(lab.cluster.parts, remove, (input) => lab.applyFault(input)),
});
