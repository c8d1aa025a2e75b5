// What the trace keeps about one call of a webhook: the `detail` of a span of the kind `webhook`.

export interface WebhookDetail {
  /** The name of the webhook. For a conversion, that of the CustomResourceDefinition. */
  readonly webhook: string;
  /** The name of the object that registers the webhook. */
  readonly configuration: string;
  readonly type: 'mutating' | 'validating' | 'conversion';
  readonly url: string;
  /**
   * `address`: another host in the simulation. `service`: the call went nowhere, because the Service has no ready
   * endpoint.
   */
  readonly where: 'computer' | 'pod' | 'address' | 'service';
  /** `namespace/name` */
  readonly pod?: string;
  /** `namespace/name` */
  readonly service?: string;
  /** `ignored`: the call failed, and the failure policy lets the request go on. */
  readonly verdict: 'allowed' | 'patched' | 'denied' | 'failed' | 'ignored' | 'converted';
  /** The reason of a denial, or the error. Empty otherwise. */
  readonly message: string;
  /** The JSON patch, shortened if it is long. For Secrets and tokens it has no values. */
  readonly patch?: string;
  readonly warnings: readonly string[];
  /** Real time for a server on the user's computer, otherwise virtual time. */
  readonly durationMs: number;
  /** The webhook is called a second time, because the object changed after its first call. */
  readonly isReinvocation: boolean;
}
