// One difference between two declarations.

export interface DeclarationChange {
  readonly kind: 'add' | 'change' | 'remove';
  /** The name of a machine or a volume, `configuration`, `firewall`, `nfs`, `s3`, or a volume and its mount point. */
  readonly subject: string;
  readonly sentence: string;
}
