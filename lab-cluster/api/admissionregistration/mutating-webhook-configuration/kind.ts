// MutatingWebhookConfiguration: webhooks that may change an object before it is stored.
import { defineKind, type Kind } from '../../kind.ts';
import { type Configuration, webhookConfiguration } from '../webhooks.ts';

export interface MutatingWebhookConfiguration extends Configuration {
  readonly kind: 'MutatingWebhookConfiguration';
}

export const mutatingWebhookConfigurations: Kind<MutatingWebhookConfiguration> =
  defineKind<MutatingWebhookConfiguration>({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind: 'MutatingWebhookConfiguration',
    plural: 'mutatingwebhookconfigurations',
    singular: 'mutatingwebhookconfiguration',
    ...webhookConfiguration,
  });
