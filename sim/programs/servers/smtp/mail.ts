/** A mail, as `GET /messages` of `smtp()` lists it. */
export interface Mail {
  /** The addresses of the envelope, so `to` includes Cc and Bcc. */
  readonly from: string;
  readonly to: readonly string[];
  readonly subject: string;
  /** The mail's decoded bodies; empty if it has none of that kind. */
  readonly text: string;
  readonly html: string;
  /** The headers, by their names in lower case. */
  readonly headers: { readonly [name: string]: string };
  /** The names of the attached files. */
  readonly attachments: readonly string[];
}
