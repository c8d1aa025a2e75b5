// What a breakpoint can name: the components, and the fields of one object with their values.
import { changedFields, valueText } from '../../api/shared/object/field-pattern.ts';
import { presentComponents } from '../../features/debug/write.ts';
import { text } from './checks.ts';
import { defineMethod } from './method.ts';

export const breakpointChoices = defineMethod({
  name: 'breakpointChoices',
  params: { object: text },
  run: ({ cluster }, { object }) => ({
    components: presentComponents(cluster),
    fields: changedFields(undefined, cluster.objectAt(object)).map(({ path, after }) => ({
      path,
      value: valueText(after).slice(0, 200),
    })),
  }),
});
