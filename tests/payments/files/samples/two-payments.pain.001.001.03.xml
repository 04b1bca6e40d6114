<?xml version="1.0" encoding="UTF-8"?>
<!-- As banks' own guides write it: a comment before the root, a schema location, sums on the batch only, dates long past -->
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.03" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="urn:iso:std:iso:20022:tech:xsd:pain.001.001.03 pain.001.001.03.xsd">
  <CstmrCdtTrfInitn>
    <GrpHdr>
      <MsgId>WERFT-2011-03</MsgId>
      <CreDtTm>2011-03-01T08:12:05.000Z</CreDtTm>
      <NbOfTxs>2</NbOfTxs>
      <InitgPty>
        <Nm>Werft am Kai GmbH</Nm>
      </InitgPty>
    </GrpHdr>
    <PmtInf>
      <PmtInfId>WERFT-2011-03-A</PmtInfId>
      <PmtMtd>TRF</PmtMtd>
      <BtchBookg>true</BtchBookg>
      <NbOfTxs>2</NbOfTxs>
      <CtrlSum>1310.25</CtrlSum>
      <PmtTpInf>
        <SvcLvl>
          <Cd>SEPA</Cd>
        </SvcLvl>
      </PmtTpInf>
      <ReqdExctnDt>2011-03-04</ReqdExctnDt>
      <Dbtr>
        <Nm>Werft am Kai GmbH</Nm>
      </Dbtr>
      <DbtrAcct>
        <Id>
          <IBAN>DE24900000010000990001</IBAN>
        </Id>
      </DbtrAcct>
      <DbtrAgt>
        <FinInstnId>
          <BIC>HAFBDEH0XXX</BIC>
        </FinInstnId>
      </DbtrAgt>
      <ChrgBr>SLEV</ChrgBr>
      <CdtTrfTxInf>
        <PmtId>
          <EndToEndId>WERFT-1</EndToEndId>
        </PmtId>
        <Amt>
          <InstdAmt Ccy="EUR">1250.00</InstdAmt>
        </Amt>
        <CdtrAgt>
          <FinInstnId>
            <BIC>BLACLUL0XXX</BIC>
          </FinInstnId>
        </CdtrAgt>
        <Cdtr>
          <Nm>Segelmacherei Brandt</Nm>
        </Cdtr>
        <CdtrAcct>
          <Id>
            <IBAN>LU479990000000990002</IBAN>
          </Id>
        </CdtrAcct>
        <RmtInf>
          <Ustrd>sails and lines, spring</Ustrd>
        </RmtInf>
      </CdtTrfTxInf>
      <CdtTrfTxInf>
        <PmtId>
          <EndToEndId>WERFT-2</EndToEndId>
        </PmtId>
        <Amt>
          <InstdAmt Ccy="EUR">60.25</InstdAmt>
        </Amt>
        <CdtrAgt>
          <FinInstnId>
            <BIC>BLACLUL0XXX</BIC>
          </FinInstnId>
        </CdtrAgt>
        <Cdtr>
          <Nm>Farben Ott</Nm>
        </Cdtr>
        <CdtrAcct>
          <Id>
            <IBAN>LU209990000000990003</IBAN>
          </Id>
        </CdtrAcct>
        <RmtInf>
          <Ustrd>antifouling</Ustrd>
        </RmtInf>
      </CdtTrfTxInf>
    </PmtInf>
  </CstmrCdtTrfInitn>
</Document>
