// Says why a custom object, a CustomResourceDefinition or an APIService is not ready, in the words of its controller.
import { customState } from '../custom-state.ts';
import { isExtension } from '../object-texts.ts';
import { defineQuestion } from './question.ts';
import { conditionCauses } from './wording/condition-unmet.ts';

export const conditionUnmet = defineQuestion({
  cause: 'condition-unmet',
  answer(object) {
    if (!isExtension(object)) return undefined;
    const { text, health, problem, isLimit } = customState(object);
    if (health !== 'broken') return undefined;
    const { name, namespace = '' } = object.metadata;
    const resource = `${object.kind.toLowerCase().split('.')[0]}.${object.apiVersion.split('/')[0]}`;
    return { ...conditionCauses.unmet({ condition: text, problem, resource, name, namespace }), ...(isLimit && { isAssumed: true }) };
  },
});
