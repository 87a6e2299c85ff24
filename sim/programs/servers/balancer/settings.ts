/** `balancer()` passes these settings to its program. `BalancerOptions` explains the fields. */
export interface BalancerSettings {
  readonly to: string;
  readonly port: number;
  readonly idleMs: number;
  readonly clientIdleMs: number;
  readonly timeoutMs: number;
  readonly healthPath: string | null;
  readonly healthEveryMs: number;
  readonly resend: boolean;
  readonly failOpen: boolean;
  readonly afterSigtermMs: number;
}
