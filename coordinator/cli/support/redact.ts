// Removes secrets from what goes into a support bundle, PURE. Files with secrets are never collected. This catches those that GlusterFS
// logs, those in URLs, and those that users have pasted into a reason.

const hidden = '(secret)';
/** How the names of secret settings end. */
const secretName = '(?:password|passwd|secret|sec(?:ret)?[_-]?key|access[_-]key|ST_KEY|token)';
const secretKey = new RegExp(`${secretName}$`, 'i');

/** The first group of each stays. */
const patterns: Readonly<Record<string, RegExp>> = {
  privateKey: /()-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*-----|$)/g,
  apiToken: /(mortar_[0-9a-f]{12}_)[\w-]+/g,
  joinToken: /(:\d{1,5}\/[\w-]{43}\/)[\w-]+/g,
  busKey: /()\bS[OAU][A-Z2-7]{56}\b/g,
  busCredential: /()(?<![\w-])eyJ[\w-]+\.[\w-]+\.[\w-]+/g,
  webhookKey: /()whsec_[\w+/=]+/g,
  // This is either a path with an @ or a password with a slash, so neither side may stay.
  unclearUrl: /(https?:\/\/)[^\s/?"]*[/?][^\s"@]{0,2048}@[^\s"]*/gi,
  urlLogin: /(:\/\/)[^\s"]{1,2048}(?=@)/g,
  // The path of a webhook is often its only secret.
  urlPath: /(https?:\/\/[^\s/?"]+[/?])[^\s"]+/gi,
  header: /(authorization: \w+ )[^\s"]+/gi,
  setting: new RegExp(`(${secretName}\\\\?["']? ?[:=] ?)(?:"(?:[^"\\\\\\n]|\\\\.)*"|'[^'\\n]*'|\\S+)`, 'gi'),
  glusterOption:
    /((?:option |[.-])(?:username|password|seckey) (?:to )?|allowed user names: |auth\.login\.(?=[\w-]{36}\.))[^\s"]+(?: [\w-]{36})?/g,
  glusterLogin: /(option auth\.login\.\S+\.allow )\S+/g,
};

export function redactText(text: string): string {
  return Object.values(patterns).reduce((rest, pattern) => rest.replace(pattern, `$1${hidden}`), text);
}

/** Returns `value` as JSON. Its texts are redacted one by one, so it stays valid. */
export function redactJson(value: unknown): string {
  return `${JSON.stringify(value, redactField, 2)}\n`;
}

function redactField(key: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (secretKey.test(key)) return hidden;
  // A configured URL may have spaces and quotes, at which the patterns end. `href` escapes them.
  const url = /^\w+:\/\//.test(value) ? URL.parse(value) : null;
  return redactText(url?.href ?? value);
}
