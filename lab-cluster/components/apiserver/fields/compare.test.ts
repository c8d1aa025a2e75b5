// Tests which fields a write takes.
import { expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

test('the times that an event leaves unset have no owner', () => {
  const event = {
    metadata: { name: 'a' },
    involvedObject: { namespace: 'default' },
    reason: 'Started',
    eventTime: null,
  };
  const { body } = createApiLab().post('/api/v1/namespaces/default/events', event);
  const owned = Object.keys((body as KubeObject).metadata.managedFields?.[0]?.fieldsV1 ?? {});
  expect(owned.filter((field) => /reason|Time/.test(field))).toEqual(['f:reason']);
});
