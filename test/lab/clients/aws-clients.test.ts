// The AWS SDK at its defaults against the S3 service, with the real Swift of each distribution. No damaged upload becomes an object.
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { Readable } from 'node:stream';
import { connect } from 'node:tls';
import type { S3 } from '@aws-sdk/client-s3';
import { Upload } from '@aws-sdk/lib-storage';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { expectIntact } from '../machinery/clients/expect-intact.ts';
import { credentials, type S3Gateway, startS3Gateway } from '../machinery/clients/s3-gateway.ts';
import { chunkedUpload, sendRaw, sha256, signerOf } from '../machinery/clients/s3-requests.ts';
import { describeLab } from '../machinery/describe-lab.ts';
import { distributions } from '../machinery/host/lab-record.ts';

const MiB = 1024 ** 2;
const Bucket = 'photos';
const large = randomBytes(5 * MiB + 12_345);
const algorithms = ['CRC32', 'CRC32C', 'CRC64NVME', 'SHA1', 'SHA256'] as const;
const payloads = [
  'STREAMING-UNSIGNED-PAYLOAD-TRAILER',
  'STREAMING-AWS4-HMAC-SHA256-PAYLOAD',
  'STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER',
] as const;
const streamOf = (data: Buffer) => ({
  Body: Readable.from(data.length === 0 ? [] : [data]),
  ContentLength: data.length,
});

for (const distribution of distributions) {
  describeLab(`AWS clients on ${distribution}`, () => {
    let gateway: S3Gateway;
    let s3: S3;
    beforeAll(async () => {
      gateway = await startS3Gateway(distribution);
      s3 = gateway.client();
      await s3.createBucket({ Bucket });
    });
    afterAll(() => gateway?.stop());

    const expectObject = (Key: string, content: Buffer | string, Range?: string) =>
      expectIntact(async () => {
        const { Body } = await s3.getObject({ Bucket, Key, Range });
        expect(sha256(await Body!.transformToByteArray())).toBe(sha256(content));
      });
    const expectError = (sent: Promise<unknown>, name: string) =>
      expect(sent).rejects.toMatchObject({ name });
    const expectMissing = (Key: string) => expectError(s3.headObject({ Bucket, Key }), 'NotFound');

    test.each([0, 1, MiB, MiB + 1])('a buffer and a stream of %i bytes arrive', async (size) => {
      const [Key, Body] = [`für/a b+${size}`, large.subarray(0, size)];
      await s3.putObject({ Bucket, Key: 'buffer', Body });
      await expectObject('buffer', Body);
      const about = { ContentEncoding: 'gzip', Metadata: { by: 'ann' } };
      await s3.putObject({ Bucket, Key, ...streamOf(Body), ...about });
      await expectObject(Key, Body);
      expect(await s3.headObject({ Bucket, Key })).toMatchObject({ ...about, ContentLength: size });
    });

    test.each(algorithms)('%s is verified and kept', async (ChecksumAlgorithm) => {
      const [Key, field, data] = [
        ChecksumAlgorithm,
        `Checksum${ChecksumAlgorithm}` as const,
        large.subarray(0, MiB + 77),
      ];
      const put = await s3.putObject({ Bucket, Key, ...streamOf(data), ChecksumAlgorithm });
      expect((await s3.headObject({ Bucket, Key, ChecksumMode: 'ENABLED' }))[field]).toBe(put[field]);
      for (const Body of [Buffer.alloc(0), 'other'])
        await expectError(s3.putObject({ Bucket, Key, Body, [field]: put[field] }), 'BadDigest');
      await expectObject(Key, data);
    });

    test('objects are uploaded in parts, copied, read in ranges, listed and deleted together', async () => {
      await new Upload({
        client: s3,
        params: { Bucket, Key: 'all/für', Body: Readable.from([large]) },
      }).done();
      await s3.putObject({ Bucket, Key: 'all/whole', Body: large });
      for (const Key of ['all/für', 'all/whole']) {
        const copy = { Bucket, Key: 'all/copy', CopySource: encodeURI(`${Bucket}/${Key}`) };
        const { ETag } = await s3.headObject({ Bucket, Key });
        await expectError(s3.copyObject({ ...copy, CopySourceIfMatch: '"other"' }), 'PreconditionFailed');
        await s3.copyObject({ ...copy, CopySourceIfMatch: ETag });
        await expectObject('all/copy', large);
        await expectObject(Key, large.subarray(5 * MiB - 5), `bytes=${5 * MiB - 5}-`);
      }
      const list = () => s3.listObjectsV2({ Bucket, Prefix: 'all/' });
      const Objects = (await list()).Contents?.map(({ Key }) => ({ Key }));
      expect((await s3.deleteObjects({ Bucket, Delete: { Objects } })).Deleted).toHaveLength(3);
      expect((await list()).KeyCount).toBe(0);
    });

    test.each(['CRC32', 'CRC64NVME', 'SHA256'] as const)(
      'sent and copied parts must match the %s of the whole',
      async (ChecksumAlgorithm) => {
        const [Key, field] = [`parts-${ChecksumAlgorithm}`, `Checksum${ChecksumAlgorithm}` as const];
        const [first, second] = [large.subarray(0, 5 * MiB), large.subarray(5 * MiB)];
        const source = await s3.putObject({ Bucket, Key: 'source', Body: large, ChecksumAlgorithm });
        const { UploadId } = await s3.createMultipartUpload({ Bucket, Key, ChecksumAlgorithm });
        const upload = { Bucket, Key, UploadId };
        const sent = await s3.uploadPart({ ...upload, PartNumber: 1, ...streamOf(first), ChecksumAlgorithm });
        const range = {
          CopySource: `${Bucket}/source`,
          CopySourceRange: `bytes=${5 * MiB}-${large.length - 1}`,
        };
        const copied = await s3.uploadPartCopy({ ...upload, PartNumber: 2, ...range });
        const complete = (ofFirst?: string, ofWhole?: string, MpuObjectSize = large.length) => {
          const Parts = [
            { PartNumber: 1, ETag: sent.ETag, [field]: ofFirst },
            { PartNumber: 2, ETag: copied.CopyPartResult?.ETag },
          ];
          return s3.completeMultipartUpload({
            ...upload,
            MultipartUpload: { Parts },
            [field]: ofWhole,
            MpuObjectSize,
          });
        };
        await expectError(complete(source[field]), 'InvalidPart');
        await expectError(complete(sent[field], sent[field]), 'BadDigest');
        await expectError(complete(sent[field], undefined, 7), 'InvalidRequest');
        await expectMissing(Key);
        const composite = `${sha256(Buffer.from(sha256(first) + sha256(second), 'hex'), 'base64')}-2`;
        await complete(sent[field], ChecksumAlgorithm === 'SHA256' ? composite : source[field]);
        await expectObject(Key, large);
      },
    );

    test.each(payloads)('%s becomes an object only if it is whole and unchanged', async (payload) => {
      const upload = { path: `/${Bucket}/${payload}`, payload, chunks: ['x'.repeat(MiB - 3), 'yyy'] };
      const good = await chunkedUpload(gateway, upload);
      const { body } = good;
      const last = body.lastIndexOf('\r\n0') + 2;
      const changed = [
        body.replace('xx', 'xz'),
        body.replace('yyy', 'yyz'),
        `${body.slice(0, -9)}_${body.slice(-8)}`,
      ];
      for (const body of changed)
        expect(await sendRaw(gateway, { ...good, body })).toBe(
          payload.includes('HMAC') ? 'SignatureDoesNotMatch' : 'BadDigest',
        );
      for (const end of [0, 500, last, body.indexOf('\n', last) + 1, -2])
        expect(await sendRaw(gateway, { ...good, body: body.slice(0, end) })).toBe('IncompleteBody');
      for (const length of [0, MiB - 3, MiB + 1])
        expect(await sendRaw(gateway, await chunkedUpload(gateway, { ...upload, length }))).toBe(
          'IncompleteBody',
        );
      expect(await sendRaw(gateway, { ...good, body: `${body.slice(0, last)}0\r\n\r\n` })).toMatch(
        /^(InvalidRequest|SignatureDoesNotMatch)$/,
      );
      await expectMissing(payload);
      expect(await sendRaw(gateway, good)).toBe('200');
      await expectObject(payload, upload.chunks.join(''));
    });

    test('a connection that ends before the trailer leaves no object', async () => {
      const { path, headers, body } = await chunkedUpload(gateway, {
        path: `/${Bucket}/cut`,
        payload: payloads[0],
        chunks: ['x'.repeat(2 * MiB)],
      });
      const head = Object.entries({ ...headers, 'content-length': body.length }).map((each) =>
        each.join(': '),
      );
      const socket = connect({ host: '127.0.0.1', port: gateway.port, ca: gateway.agent.options.ca });
      socket.end([`PUT ${path} HTTP/1.1`, ...head, '', body.slice(0, body.indexOf('x-amz'))].join('\r\n'));
      await once(socket.resume(), 'close');
      await expectMissing('cut');
    });

    test('a wrong key, and a body other than the signed one, are refused', async () => {
      for (const wrong of [{ secretAccessKey: 'wrong' }, { accessKeyId: 'other:laptop' }]) {
        const other = gateway.client({ credentials: { ...credentials, ...wrong } });
        await expectError(
          other.putObject({ Bucket, Key: 'no', ...streamOf(Buffer.from('a')) }),
          'AccessDenied',
        );
      }
      const signed = await (await signerOf(gateway)).sign({
        method: 'PUT',
        path: `/${Bucket}/no`,
        headers: {},
        body: 'a',
      });
      const sendOther = (headers: Record<string, string>) =>
        sendRaw(gateway, { ...signed, headers: { ...signed.headers, ...headers }, body: 'b' });
      expect(await sendOther({})).toBe('BadDigest');
      expect(await sendOther({ 'transfer-encoding': 'chunked' })).toBe('BadDigest');
      expect(await sendOther({ 'x-amz-content-sha256': 'UNSIGNED-PAYLOAD' })).toBe('AccessDenied');
      expect(await sendOther({ 'x-amz-checksum-xxhash3': 'AAAA' })).toBe('NotImplemented');
      await expectMissing('no');
    });

    test('a damaged list of objects deletes none', async () => {
      await s3.putObject({ Bucket, Key: 'kept', Body: 'a' });
      const body = '<Delete><Object><Key>kept</Key></Object></Delete>';
      const request = { method: 'POST', path: `/${Bucket}`, query: { delete: '' }, body };
      const signed = await (await signerOf(gateway)).sign({
        ...request,
        headers: { 'x-amz-checksum-crc32': 'AAAAAA==' },
      });
      expect(await sendRaw(gateway, signed)).toBe('BadDigest');
      await expectObject('kept', 'a');
    });

    test('a presigned URL does what was signed, and no more', async () => {
      const signer = await signerOf(gateway);
      const host = `127.0.0.1:${gateway.port}`;
      const presign = (method: string, query: Record<string, string> = {}) =>
        signer.presign({
          method,
          path: `/${Bucket}/url`,
          query,
          headers: { host, 'X-Amz-Content-Sha256': 'UNSIGNED-PAYLOAD' },
        });
      const put = await presign('PUT', { 'x-amz-checksum-crc32': 'AAAAAA==', 'x-amz-meta-by': 'ann' });
      expect(await sendRaw(gateway, { ...put, body: 'a' })).toBe('200');
      expect((await s3.headObject({ Bucket, Key: 'url' })).Metadata).toEqual({ by: 'ann' });
      expect(await sendRaw(gateway, await presign('GET'))).toBe('200');
      const exact = await presign('PUT', { 'x-amz-checksum-sha256': sha256('b', 'base64') });
      expect(await sendRaw(gateway, { ...exact, body: 'c' })).toBe('BadDigest');
      await expectObject('url', 'a');
      await s3.putObject({ Bucket, Key: 'private', Body: 'b' });
      expect(await sendRaw(gateway, { ...put, headers: { 'x-amz-copy-source': `${Bucket}/private` } })).toBe(
        'AccessDenied',
      );
      await sendRaw(gateway, { ...put, headers: { 'x-copy-from': `${Bucket}/private` } });
      await expectObject('url', '');
    });
  });
}
