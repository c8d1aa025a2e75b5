// Returns the path of a request that the view has shown before, if its record is still kept.
import { walkOfFlow } from '../../cluster/observe/observe-request.ts';
import { amount, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const shownRequest = defineMethod({
  name: 'shownRequest',
  params: { span: whole, startUs: amount },
  run: ({ cluster }, { span, startUs }) => walkOfFlow(cluster, span, startUs),
});
