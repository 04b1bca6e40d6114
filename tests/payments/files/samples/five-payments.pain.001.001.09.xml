<?xml version="1.0"?>
<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"
	xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09 pain.001.001.09.xsd">
	<CstmrCdtTrfInitn>
		<GrpHdr>
			<MsgId>KONTOR-5</MsgId>
			<CreDtTm>2023-05-02T15:30:47.000Z</CreDtTm>
			<NbOfTxs>5</NbOfTxs>
			<InitgPty>
				<Nm>Kontor Sieben</Nm>
			</InitgPty>
		</GrpHdr>
		<PmtInf>
			<PmtInfId>KONTOR-BATCH</PmtInfId>
			<PmtMtd>TRF</PmtMtd>
			<ReqdExctnDt>
				<Dt>2023-05-04</Dt>
			</ReqdExctnDt>
			<Dbtr>
				<Nm>Kontor Sieben</Nm>
			</Dbtr>
			<DbtrAcct>
				<Id>
					<Othr>
						<Id>0000990007</Id>
					</Othr>
				</Id>
			</DbtrAcct>
			<DbtrAgt>
				<FinInstnId>
					<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
				</FinInstnId>
			</DbtrAgt>
			<ChrgBr>DEBT</ChrgBr>
			<CdtTrfTxInf>
				<PmtId>
					<EndToEndId>KONTOR-1</EndToEndId>
				</PmtId>
				<Amt>
					<InstdAmt Ccy="EUR">150.00</InstdAmt>
				</Amt>
				<CdtrAgt>
					<FinInstnId>
						<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
					</FinInstnId>
				</CdtrAgt>
				<Cdtr>
					<Nm>Nordlicht Solar</Nm>
				</Cdtr>
				<CdtrAcct>
					<Id>
						<IBAN>DE93900000010000990020</IBAN>
					</Id>
				</CdtrAcct>

				<SplmtryData>
					<Envlp>
						<WC />
					</Envlp>
				</SplmtryData>
			</CdtTrfTxInf>
			<CdtTrfTxInf>
				<PmtId>
					<EndToEndId>KONTOR-2</EndToEndId>
				</PmtId>
				<Amt>
					<InstdAmt Ccy="EUR">300.00</InstdAmt>
				</Amt>
				<CdtrAgt>
					<FinInstnId>
						<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
					</FinInstnId>
				</CdtrAgt>
				<Cdtr>
					<Nm>Gruenstrom eG</Nm>
				</Cdtr>
				<CdtrAcct>
					<Id>
						<IBAN>DE66900000010000990021</IBAN>
					</Id>
				</CdtrAcct>

				<SplmtryData>
					<Envlp>
						<WC />
					</Envlp>
				</SplmtryData>
			</CdtTrfTxInf>
			<CdtTrfTxInf>
				<PmtId>
					<EndToEndId>KONTOR-3</EndToEndId>
				</PmtId>
				<Amt>
					<InstdAmt Ccy="EUR">250.00</InstdAmt>
				</Amt>
				<CdtrAgt>
					<FinInstnId>
						<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
					</FinInstnId>
				</CdtrAgt>
				<Cdtr>
					<Nm>Chemie Beta</Nm>
				</Cdtr>
				<CdtrAcct>
					<Id>
						<IBAN>DE39900000010000990022</IBAN>
					</Id>
				</CdtrAcct>

				<SplmtryData>
					<Envlp>
						<WC />
					</Envlp>
				</SplmtryData>
			</CdtTrfTxInf>
			<CdtTrfTxInf>
				<PmtId>
					<EndToEndId>KONTOR-4</EndToEndId>
				</PmtId>
				<Amt>
					<InstdAmt Ccy="EUR">175.00</InstdAmt>
				</Amt>
				<CdtrAgt>
					<FinInstnId>
						<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
					</FinInstnId>
				</CdtrAgt>
				<Cdtr>
					<Nm>Gamma Spedition</Nm>
				</Cdtr>
				<CdtrAcct>
					<Id>
						<IBAN>DE12900000010000990023</IBAN>
					</Id>
				</CdtrAcct>

				<SplmtryData>
					<Envlp>
						<WC />
					</Envlp>
				</SplmtryData>
			</CdtTrfTxInf>
			<CdtTrfTxInf>
				<PmtId>
					<EndToEndId>KONTOR-5</EndToEndId>
				</PmtId>
				<Amt>
					<InstdAmt Ccy="EUR">90.00</InstdAmt>
				</Amt>
				<CdtrAgt>
					<FinInstnId>
						<BICFI xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09">HAFBDEH0XXX</BICFI>
					</FinInstnId>
				</CdtrAgt>
				<Cdtr>
					<Nm>Delta Papier</Nm>
				</Cdtr>
				<CdtrAcct>
					<Id>
						<IBAN>DE82900000010000990024</IBAN>
					</Id>
				</CdtrAcct>

				<SplmtryData>
					<Envlp>
						<WC />
					</Envlp>
				</SplmtryData>
			</CdtTrfTxInf>
		</PmtInf>
	</CstmrCdtTrfInitn>
</Document>
