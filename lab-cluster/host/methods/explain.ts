// Explains a step, or an object or component as it was at an instant (default: now).
import { explainEtcd } from '../../cluster/observe/explain-etcd.ts';
import { number, optional, text, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const explain = defineMethod({
  name: 'explain',
  params: { span: optional(whole), object: optional(text), timeUs: optional(number) },
  run: ({ cluster }, what) => ({
    ...cluster.explain(what),
    ...(what.timeUs === undefined && explainEtcd(cluster.parts, what.object ?? '')),
  }),
});
