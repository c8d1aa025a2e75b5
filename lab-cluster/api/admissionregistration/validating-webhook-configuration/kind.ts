// ValidatingWebhookConfiguration: webhooks that may reject an object before it is stored.
import { defineKind, type Kind } from '../../kind.ts';
import { type Configuration, webhookConfiguration } from '../webhooks.ts';

export interface ValidatingWebhookConfiguration extends Configuration {
  readonly kind: 'ValidatingWebhookConfiguration';
}

export const validatingWebhookConfigurations: Kind<ValidatingWebhookConfiguration> =
  defineKind<ValidatingWebhookConfiguration>({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind: 'ValidatingWebhookConfiguration',
    plural: 'validatingwebhookconfigurations',
    singular: 'validatingwebhookconfiguration',
    ...webhookConfiguration,
  });
