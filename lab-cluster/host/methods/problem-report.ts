// Lists the root causes of what is broken in the cluster, or in one namespace. Undefined while a drill hides the
// causes.
import { optional, text } from './checks.ts';
import { defineMethod } from './method.ts';

export const problemReport = defineMethod({
  name: 'problemReport',
  params: { namespace: optional(text) },
  run: ({ cluster }, { namespace }) => cluster.problemReport(namespace),
});
