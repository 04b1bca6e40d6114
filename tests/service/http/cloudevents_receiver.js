// SPDX-License-Identifier: GPL-3.0-or-later
// Receives webhooks with the official CloudEvents SDK. It prints its port, and then one line for each request.
const http = require("node:http");
const { HTTP } = require("cloudevents");

const server = http.createServer(async (request, response) => {
  const chunks = [];
  for await (const chunk of request) chunks.push(chunk);
  const message = { headers: request.headers, body: Buffer.concat(chunks).toString() };
  let seen = null;
  if (HTTP.isEvent(message)) {
    const event = HTTP.toEvent(message);
    event.validate();
    seen = { id: event.id, type: event.type, subject: event.subject, partitionkey: event.partitionkey, data: event.data };
  }
  console.log(JSON.stringify(seen));
  response.writeHead(seen ? 204 : 415).end();
});
server.listen(0, "127.0.0.1", () => console.log(server.address().port));
