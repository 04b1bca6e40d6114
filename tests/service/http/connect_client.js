// SPDX-License-Identifier: GPL-3.0-or-later
// Pays through the official Connect client, and prints what it saw. Arguments: URL TOKEN DESCRIPTOR_SET PAYMENT_AS_JSON
const {readFileSync} = require('node:fs');
const {createFileRegistry, fromBinary, fromJsonString} = require('@bufbuild/protobuf');
const {FileDescriptorSetSchema} = require('@bufbuild/protobuf/wkt');
const {Code, createClient} = require('@connectrpc/connect');
const {createConnectTransport} = require('@connectrpc/connect-node');

const [baseUrl, token, descriptors, payment] = process.argv.slice(2);
const registry = createFileRegistry(fromBinary(FileDescriptorSetSchema, readFileSync(descriptors)));
const service = registry.getService('indoubt.v1.OperatorService');
const options = {headers: {authorization: `Bearer ${token}`}, timeoutMs: 60000};

(async () => {
  const seen = [];
  for (const useBinaryFormat of [false, true]) {
    const client = createClient(service, createConnectTransport({baseUrl, httpVersion: '1.1', useBinaryFormat}));
    const reply = await client.submit(fromJsonString(service.method.submit.input, payment), options);
    const error = await client.getInfo({}, {headers: {authorization: 'Bearer wrong'}}).catch(thrown => thrown);
    const detail = error.details[0];
    seen.push([reply.applied, reply.duplicate, Code[error.code], detail.type, Buffer.from(detail.value).includes(detail.debug.reason)]);
  }
  console.log(JSON.stringify(seen));
  process.exit(0);
})();
