// DeviceTaintRule: taints devices without a change to their driver. Models pkg/registry/resource/devicetaintrule.
import { writable } from '../../shared/object/writable.ts';
import { defineKind, type Kind } from '../../kind.ts';
import { ageColumn, column, nameColumn } from '../../shared/columns.ts';
import { tooMany } from '../../shared/errors/field-errors.ts';
import { deepEqual } from '../../shared/object/equal-and-clone.ts';
import {
  beginGeneration,
  countGeneration,
  keepMetadata,
  keepSpec,
  keepStatus,
} from '../../shared/object/generation-and-status.ts';
import { validateConditions } from '../../shared/object/validate-conditions.ts';
import { ageOf } from '../../shared/time/age.ts';
import type { DeviceTaintRule } from '../types.ts';
import { errorsOf, validateDeviceId, validateDeviceTaint } from '../validate-parts.ts';

const MAX_CONDITIONS = 8;

export const deviceTaintRules: Kind<DeviceTaintRule> = defineKind<DeviceTaintRule>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'DeviceTaintRule',
  plural: 'devicetaintrules',
  singular: 'devicetaintrule',
  shortNames: [],
  categories: [],
  namespaced: false,
  needs: 'DeviceTaintRuleV1',
  showsDeleted: true,
  subresources: ['status'],
  setDefaults: (rule) => {
    writable((rule.spec ??= {})).taint ??= { key: '', effect: '' };
    rule.status ??= {};
  },
  prepareForCreate: (rule) => {
    beginGeneration(rule);
    rule.status = {};
  },
  prepareForUpdate: (next, previous) => {
    keepStatus(next, previous);
    countGeneration(next, previous, !deepEqual(next.spec, previous.spec));
  },
  prepareForStatusUpdate: (next, previous) => {
    keepSpec(next, previous);
    keepMetadata(next, previous);
  },
  validate: ({ spec }, release) =>
    errorsOf(release, (check) => {
      validateDeviceId(check, 'spec.deviceSelector', spec.deviceSelector ?? {});
      validateDeviceTaint(check, 'spec.taint', spec.taint);
    }),
  validateStatusUpdate: ({ status: { conditions = [] } }, _, release) =>
    errorsOf(release, ({ errors }) => {
      validateConditions(errors, 'status.conditions', conditions);
      if (conditions.length > MAX_CONDITIONS)
        errors.push(tooMany('status.conditions', conditions.length, MAX_CONDITIONS));
    }),
  columns: [
    nameColumn,
    column('Key', 'The key of the taint.', ({ spec }) => spec.taint?.key ?? ''),
    column('Value', 'The value of the taint.', ({ spec }) => spec.taint?.value ?? ''),
    column('Effect', 'What happens to claims that do not tolerate the taint.', ({ spec }) => spec.taint?.effect ?? ''),
    column('TimeAdded', 'Time since the taint got its effect.', ({ spec: { taint } }, dateUs) =>
      taint?.timeAdded === undefined ? '' : ageOf(taint.timeAdded, dateUs),
    ),
    ageColumn,
  ],
});
