// SPDX-License-Identifier: GPL-3.0-or-later
// The words that make up column names, in eight languages, grouped by meaning. Only csv_names.cpp includes this. "=word" must be a whole
// word, "~word" must continue another, as "nr" does in "Kontonr", and any other word may be part of a compound. German words must have
// their umlauts, which also match ae, oe and ue. Other accents are omitted.
#pragma once
#include <cstdint>
#include <string_view>

namespace indoubt::workload::vocabulary {

enum Sense : std::uint64_t {
    filler = 0,
    payer = 1u << 0,
    payee = 1u << 1,
    staff = 1u << 2,
    account = 1u << 3,
    iban = 1u << 4,
    name = 1u << 5,
    given = 1u << 6,
    family = 1u << 7,
    bank = 1u << 8,
    bic = 1u << 9,
    money = 1u << 10,
    part = 1u << 11,   // an amount that may differ from the amount to pay: net, gross, total, invoiced
    other = 1u << 12,  // taxes and discounts, which are never the amount to pay
    unit = 1u << 13,   // currency
    purpose = 1u << 14,
    note = 1u << 15,
    invoice = 1u << 16,
    customer = 1u << 17,
    id = 1u << 18,
    number = 1u << 19,
    date = 1u << 20,
    execution = 1u << 21,
    payment = 1u << 22,
    due = 1u << 23,
    value = 1u << 24,
    end_to_end = 1u << 25,
    booked = 1u << 26,
    from = 1u << 27,  // only as the first word
    to = 1u << 28,
    wages = 1u << 29,
    branch_name = 1u << 30,
    numbered = 1u << 31,  // it has digits: "Verwendungszweck 2"
    counted = std::uint64_t{1} << 32,
    below = std::uint64_t{1} << 33,  // occurs in footers, never in column names
    entry = std::uint64_t{1} << 34,
    people = std::uint64_t{1} << 35,
    page = std::uint64_t{1} << 36,
    made = std::uint64_t{1} << 37,  // who made or signed the list, and when
};

struct Words {
    std::uint64_t sense;
    std::string_view words;
};

inline constexpr Words words[] = {
    {payer,
     "debtor payer payor employer =dr orderer =ordering originator remitter sender debit debited source =own "
     "auftraggeber auftrags =auftrag arbeitgeber schuldner zulasten zahler zahlungspflichtiger zahlungspflichtige belastung belastetes "
     "abbuchung quell absender eigenes "
     "eigene "
     "debiteur donneur =ordre emetteur payeur debiter "
     "ordenante pagador pagadora cargo origen debito emisor emisora deudor deudora remitente "
     "ordinante emittente origine pagante pagatore addebito debitore mittente "
     "opdrachtgever betaler afschrijving afzender =eigen "
     "devedor origem remetente debitar "
     "付款人 付款方 付方 付款单位 付款企业 转出 本方 出款 汇款人 汇款方 扣款 出账 汇出"},
    {payer | payment, "付款"},
    {payee,
     "creditor payee =cr beneficiary beneficiaries recipient receiver supplier vendor destination =target counterparty credit credited "
     "empfänger begünstigter begünstigte gläubiger =empf kreditor lieferant gutschrift zugunsten ziel gegen "
     "beneficiaire destinataire =tiers fournisseur creancier crediteur crediter "
     "beneficiario destinatario proveedor acreedor acreedora abono destino receptor receptora "
     "fornitore creditore accredito percettore ricevente "
     "begunstigde ontvanger leverancier tegen tegenpartij "
     "fornecedor credor favorecido recebedor creditar credito "
     "收款人 收款方 收方 收款单位 收款企业 收款 转入 对方 供应商"},
    {payee | staff,
     "employee =staff staffmember worker mitarbeiter arbeitnehmer salarie =employe empleado trabajador dipendente werknemer medewerker "
     "funcionario "
     "colaborador 员工 职工"},
    {account,
     "account acct =acc =ac coordinatebancarie datosbancarios konto konten kto bankverbindung compte =cpte =rib cuenta =cta =ccc conto "
     "rekening =rek conta =nib "
     "clabe 账号 账户 卡号 户号 银行卡"},
    {iban, "iban"},
    {name,
     "name names fullname holder owner company =party inhaber firma firmen =nom titulaire denomination intitule societe raison social "
     "=sociale "
     "nombre "
     "titular "
     "=razon empresa "
     "nome intestatario intestazione denominazione ragione azienda naam houder tenaamstelling bedrijf =razao "
     "户名 姓名 名称 全称 账户名 开户名 户主 公司"},
    {given, "firstname forename =first =given vorname prenom voornaam primeiro =proprio"},
    {family, "surname lastname =last =family nachname familienname =famille apellido apellidos cognome achternaam apelido sobrenome"},
    {bank, "bank banque bancaire banco bancaria bancario banca bankaire 银行"},
    {branch_name,
     "bankname geldinstitut kreditinstitut institut institution agence sucursal agenzia filiale 开户行 开户银行 收款行 付款行 支行 分行 "
     "网点 行名"},
    {bic, "=bic swift"},
    {money,
     "amount =amt =sum =suma =soma zwischensumme betrag summe montant =somme importe cantidad =monto importo bedrag montante quantia "
     "importancia =betr 金额 数额"},
    {money | payment, "实发 实付"},
    {money | value, "value valor"},
    {value, "valeur =valore wertstellung"},
    {unit | value, "valuta"},
    {part,
     "subtotal =grand =general =generale =geral =ttc =ht 合计 总计 总额 小计 =net netto gross brutto =brut =neto bruto lordo liquido "
     "=liquide total gesamt totale =offen "
     "=offene offener restbetrag endbetrag =auszahlung zuzahlen zuzahlender auszuzahlender "
     "open outstanding openbalance balancedue offenersaldo soldedu totaldue topay tebetalen amountpayable resteapayer totaal openstaand "
     "complessivo pendiente pendente restant "
     "restante residuo inclbtw inclvat inklmwst inclmwst 未付 "
     "应发 应付"},
    {other,
     "purposecode birth hire joining created creation expiry orderdate enddate geburts eintritts erstell erstellt erfassungs ablauf "
     "bestell "
     "naissance embauche nacimiento nascita assunzione geboorte nascimento 出生 入职 创建 录入 申请 "
     "=vat =mwst =ust umsatzsteuer steuer =tax =tva =iva =btw =skonto =skontobetrag discount rabatt remise descuento sconto "
     "korting desconto "
     "fee 税 税额 "
     "手续费"},
    {wages,
     "takehomepay nettobezug nettoverdienst lohn gehalt salary wage wages salaire salario sueldo =nomina stipendio salaris loon 工资 薪资 "
     "薪酬"},
    {unit,
     "currency =ccy =curr =whrg =währg hwähr twähr währung =wkz devise monnaie divisa moneda moeda munteenheid muntsoort =munt 币种 货币 "
     "币别"},
    {purpose,
     "reference =ref remittance purpose description details narrative =memo =text subject message "
     "verwendungszweck =zweck =vwz reason verwendung buchungstext betreff zahlungsgrund grund referenz mitteilung nachricht beschreibung "
     "motif libelle objet communication message concepto referencia motivo descripcion detalle asunto mensaje "
     "causale riferimento descrizione oggetto messaggio omschrijving mededeling kenmerk referentie bericht "
     "descricao descritivo finalidade historico mensagem 用途 摘要 附言 事由 说明"},
    {note,
     "note notes remark remarks comment comments bemerkung notiz kommentar anmerkung remarque commentaire nota notas observaciones "
     "comentario osservazioni opmerking observacoes 备注 注释"},
    {invoice, "invoice =inv rechnung beleg facture factura fattura factuur fatura 发票 单号 账单"},
    {customer, "customer client kunden kunde cliente =klant klant 客户"},
    {id, "=id identifier identification kennung identificador identifiant identificativo 编号 标识 流水号 订单号"},
    {number | counted, "anzahl aantal count 笔数 笔"},
    {number, "number =no =nr ~nr =num numero nummer =n 号 号码 序号 =pos =lfd"},
    {date, "date datum =data fecha ~tag termin 日期 时间"},
    {date | execution,
     "releasedate settlementdate effectivedate senddate sendingdate sendon payday paybefore payableon dueon scheduledfor plannedfor "
     "zahlungam auszuführenam geplantam geplantfür wunschtermin payerle payablele pagarel pagareil pagarem betalenop 付款日 支付日 放款日 "
     "发薪日 到账日期 到账时间"},
    {execution,
     "execution ausführung durchführung =exec ejecucion esecuzione uitvoering uitvoer execucao processing verarbeitung verwerking 执行 "
     "预约 期望 期望日 约定 计划 生效"},
    {payment,
     "payment =paid =pay =pagar zahlung zahl auszahlung überweisung transfer transaction paiement virement reglement pago transferencia "
     "pagamento pagare virer transferir "
     "bonifico "
     "betaling "
     "betaal betalen overboeking overschrijving 支付 转账 汇款 交易 代发 发放 打款 划款 报销"},
    {due,
     "=due zahlungsziel zahlbar zahlenam überweisenam payon fällig fälligkeit echeance vencimiento scadenza verval vencimento 到期 到期日"},
    {end_to_end, "endtoend =eref =e2e boutenbout extremoaextremo endezuende"},
    {booked,
     "buchungstag buchungsdatum buchung booked booking boekdatum boeking comptable contable contabile contabil balance saldo solde "
     "kontostand "
     "=soll =haben afbij "
     "记账 入账 余额"},
    {from, "=from =von =vom =van =da =desde =depuis"},
    {to, "=to =an =naar =para =vers"},
    {filler,
     "=of =the =for =in =by =and =or =der =des =die =das =dem =den =zum =zur =für =im =am =und =oder =de =la =le =les =l =d =et =ou =au "
     "=aux "
     "=en =sur =del =el =los =y =o =e =a =por =di =dell =della =dello =dei =il =lo =per =het =een =op =aan =do =dos =das =os =em =na =code "
     "=codigo =codice =isocode =iso =optional =required =mandatory =pflicht =pflichtfeld =obligatoire =obligatorio =obbligatorio "
     "=verplicht "
     "=opcional =facoltativo =requested =gewünschtes =gewünschter =our =du =information =info =infos =ihre =your =s =n =zu =bis =posten "
     "=instructed =hw =tw =gewenste =te =over =maken =percibir =busta =dovuto =souhaitee 的 信息 款项 资金 单位 "
     "支付宝 微信 税后 本次 "
     "种类 人民币 =zeile =line =ligne =linea =linha =regel =corrente =corriente =courant 必填 "
     "选填 可选 ~s ~n "
     "~en ~er ~e ~es "
     "=planned =scheduled =schedule =expected =desired =run ~lauf =installment =instalment =geplantes =geplanter =rate =rata =limite "
     "=prevu =prevue =previsto =prevista =programada =programado =agendada =agendamento =geplande =uiterste 预计"},
    {below, "=list =file =liste =datei =lista =elenco =lijst 共"},
    {below | part,
     "übertrag carriedforward broughtforward totaux totais totali kontrollsumme controlsum checksum endsumme 总金额 累计 总共"},
    {below | counted,
     "stückzahl =anz =nb =nbre quantity conteggio recuento contagem nombredepaiement nombredevirement nombredoperation nombredeligne "
     "nombredebeneficiaire nombredesalarie 条数 总条数 总笔数 件数 总数"},
    {below | counted | people, "headcount 人数 总人数"},
    {below | people, "=people =persons personen =personnes =personas =persone =pessoas 人 位"},
    {below | entry,
     "records rows lines items entries orders positionen datensatz datensätze =sätze zeilen aufträge =stück =stk lignes ecritures ordres "
     "operations registros lineas ordenes operaciones apuntes pagamenti bonifici righe disposizioni operazioni regels boekingen opdrachten "
     "transacties linhas ordens operacoes lancamentos 条 项 行 件"},
    {below | page, "=page =pages =seite =seiten =blatt =sheet pagina paginas pagine =folha =hoja =foglio =feuille 页 第"},
    {below | made,
     "generated exported printed prepared approved authorised authorized =checked reviewed signed signature signatures =end =eof =place "
     "erzeugt exportiert gedruckt druckdatum freigegeben genehmigt geprüft unterschrift unterschriften unterzeichnet =stand =ende =hinweis "
     "=ort =cree genere exporte =imprime etabli approuve verifie =signe =fin =lieu creado generado exportado impreso elaborado aprobado "
     "revisado firmado =lugar creato generato esportato stampato approvato verificato firmato =fine =luogo aangemaakt gegenereerd "
     "geexporteerd afgedrukt opgesteld goedgekeurd handtekening ondertekend =einde =plaats criado gerado impresso aprovado =assinado "
     "assinatura =fim =local 制表 制单 审核 审批 复核 经办 打印 导出 生成 签字 签名 签章 盖章 负责 主管 财务 领导 大写 注"},
};

// National bank codes, with the ISO 20022 names of their systems (ExternalClearingSystemIdentification1Code).
struct Clearing {
    std::string_view words, system;
};
inline constexpr Clearing clearings[] = {
    {"bankleitzahl =blz", "DEBLZ"},  {"sortcode", "GBDSC"},        {"routing routingnumber =aba abanumber abarouting", "USABA"},
    {"联行号 行号 =cnaps", "CNAPS"}, {"=bsb =bsbnumber", "AUBSB"}, {"=ifsc =ifsccode", "INFSC"},
};

}  // namespace indoubt::workload::vocabulary
