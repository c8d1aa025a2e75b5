// Lists the actions for `kubelab flow`, with the flow of the latest or the chosen one.
import { chosenFlow } from '../../cluster/observe/choose-flow.ts';
import { flag, optional, whole } from './checks.ts';
import { defineMethod } from './method.ts';

export const chooseFlow = defineMethod({
  name: 'chooseFlow',
  params: { root: optional(whole), isList: optional(flag), stillOf: optional(whole) },
  run: ({ cluster }, choice) => chosenFlow(cluster, choice),
});
