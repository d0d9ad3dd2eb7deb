// SPDX-FileCopyrightText: The WorkItem Operator Authors
// SPDX-License-Identifier: Apache-2.0

package company

import "github.com/workitem-operator/workitem-operator/api/v1alpha1"

const (
	critical = v1alpha1.PriorityCritical
	high     = v1alpha1.PriorityHigh
	low      = v1alpha1.PriorityLow
)

var teams = []team{
	{name: "finance", duties: financeDuties},
	{name: "legal", duties: legalDuties},
	{name: "it", duties: itDuties, routines: []routine{
		{name: "access-review", title: "Quarterly access review", owner: "noor", cron: "0 12 15 1,4,7,10 *"},
	}},
	{name: "people", duties: peopleDuties},
}

var financeDuties = []duty{
	{
		name: "liability-insurance", title: "Liability insurance", owner: "ada", inDays: -2, every: "1y", priority: critical,
		description: "Policy GL-20418. The broker has sent the quote and needs a signature. Two customer contracts require this cover.",
	},
	{
		name: "payroll-contract", title: "Payroll contract", owner: "bob", inDays: -13, every: "1y", needsNotice: true,
		description: "The provider wants 8% more. The old terms apply until we sign.",
		then:        snoozed(6, "Waiting for a second offer"),
	},
	{
		name: "vat-return", title: "VAT return", owner: "ada", inDays: 3, every: "3mo", priority: high,
		description: "File and pay on the same day. Include the credit notes from the last quarter.",
	},
	{
		name: "bank-covenant-report", title: "Bank covenant report", owner: "bob", inDays: 11, every: "3mo",
		description: "Send the signed compliance certificate with the quarter's figures.",
	},
	{
		name: "company-card-review", title: "Company card review", owner: "bob", inDays: 2,
		description: "Close the cards of everyone who has left.",
		then:        completed("Closed four cards"),
	},
	{
		name: "cyber-insurance", title: "Cyber insurance", owner: "ada", inDays: 26, every: "1y", needsNotice: true,
		description: "IT has to answer the insurer's questionnaire first.",
	},
	{
		name: "property-insurance", title: "Property insurance", owner: "ada", inDays: 9, every: "1y", needsNotice: true,
		description: "Covers the office and the warehouse.",
		then:        renewedForAYear("Same cover, premium up 3%"),
	},
	{
		name: "financial-audit", title: "Financial audit", owner: "ada", inDays: 58, every: "1y", priority: high,
		description: "The auditors are on site for a week. Upload the trial balance beforehand.",
	},
	{
		name: "annual-accounts-filing", title: "Annual accounts filing", owner: "bob", inDays: 104, every: "1y", priority: high,
		description: "The directors must approve the accounts first. Late filing is fined.",
	},
	{
		name: "corporate-tax-return", title: "Corporate tax return", owner: "ada", inDays: 151, every: "1y",
		description: "The tax adviser needs the audited accounts a month earlier.",
	},
	{
		name: "credit-line-renewal", title: "Credit line renewal", owner: "bob", inDays: 212, every: "2y", needsNotice: true,
		description: "Ask two other banks for terms.",
	},
	{
		name: "research-grant-report", title: "Research grant report", owner: "bob", inDays: 275,
		description: "The last payment depends on this report and the time sheets.",
	},
}

var legalDuties = []duty{
	{
		name: "data-processing-agreement", title: "Data processing agreement", owner: "priya", inDays: -4, priority: high,
		description: "The new support vendor cannot start until both sides have signed.",
		then:        acknowledged(3, "Their counsel has our changes"),
	},
	{
		name: "office-lease-break-option", title: "Office lease break option", owner: "ada", inDays: 6, priority: critical,
		description: "Notice must arrive by registered mail. Without it, the lease runs for five more years.",
	},
	{
		name: "reseller-agreement", title: "Reseller agreement", owner: "priya", inDays: 17, every: "1y", needsNotice: true,
		description: "Renews automatically unless we give notice. Sales wants to end the exclusivity.",
	},
	{
		name: "privacy-notice-review", title: "Privacy notice review", owner: "marta", inDays: 29, every: "1y",
		description: "Check the list of processors and the retention periods.",
	},
	{
		name: "trademark-renewal", title: "Trademark renewal", owner: "priya", inDays: 47, every: "10y", needsNotice: true,
		description: "The word mark, in classes 9 and 42.",
	},
	{
		name: "company-register-filing", title: "Company register filing", owner: "marta", inDays: 14, every: "1y",
		description: "Confirm the directors and shareholders.",
		then:        renewedForAYear("Filed without changes"),
	},
	{
		name: "shareholder-meeting-notice", title: "Shareholder meeting notice", owner: "marta", inDays: 83, every: "1y", priority: high,
		description: "Send the agenda and the accounts at least 21 days before the meeting.",
	},
	{
		name: "patent-annuity", title: "Patent annuity", owner: "priya", inDays: 126, every: "1y",
		description: "Confirm with engineering that we still want the patent.",
	},
	{
		name: "logistics-contract", title: "Logistics contract", owner: "ada", inDays: 188, every: "2y", needsNotice: true,
		description: "The notice period is three months.",
	},
	{
		name: "export-license", title: "Export license", owner: "marta", inDays: 243, every: "2y", needsNotice: true,
		description: "The last application took ten weeks.",
	},
	{
		name: "terms-of-sale-review", title: "Terms of sale review", owner: "priya", inDays: 320, every: "1y", priority: low,
		description: "Collect the clauses that customers negotiate most.",
	},
}

var itDuties = []duty{
	{
		name: "backup-restore-test", title: "Backup restore test", owner: "kenji", inDays: -6, every: "3mo",
		description: "Restore the order database to the test system, and record how long it takes.",
	},
	{
		name: "web-shop-certificate", title: "Web shop certificate", owner: "kenji", inDays: 1, every: "6mo", priority: critical,
		description: "Customers cannot pay once it expires. The load balancer and the CDN both need the new one.",
	},
	{
		name: "accounting-software-license", title: "Accounting software license", owner: "ada", inDays: 13, every: "1y",
		description: "We pay for 25 seats and use 18.",
	},
	{
		name: "penetration-test", title: "Penetration test", owner: "noor", inDays: 22, every: "1y",
		description: "Agree on the scope, including the new customer portal.",
	},
	{
		name: "domain-registration", title: "Domain registration", owner: "kenji", inDays: 20, every: "1y", priority: high,
		description: "Check that the card on file is still valid.",
		then:        renewedForAYear("Paid by company card"),
	},
	{
		name: "iso-27001-audit", title: "ISO 27001 audit", owner: "noor", inDays: 40, every: "1y", priority: high,
		description: "Two minor findings from the last audit need evidence.",
	},
	{
		name: "code-signing-certificate", title: "Code signing certificate", owner: "kenji", inDays: 71, every: "1y",
		description: "The hardware token ships by courier, so order two weeks ahead.",
	},
	{
		name: "firewall-support-contract", title: "Firewall support contract", owner: "noor", inDays: 96, every: "1y", needsNotice: true,
		description: "Security updates end with the contract.",
	},
	{
		name: "cloud-hosting-commitment", title: "Cloud hosting commitment", owner: "noor", inDays: 167, every: "3y", needsNotice: true,
		description: "Compare the commitment with the last twelve months of usage.",
	},
	{
		name: "disaster-recovery-exercise", title: "Disaster recovery exercise", owner: "kenji", inDays: 229, every: "1y",
		description: "Switch to the second site for one working day.",
	},
	{
		name: "laptop-lease-return", title: "Laptop lease return", owner: "kenji", inDays: 298, priority: low,
		description: "Erase and return 40 laptops.",
	},
}

var peopleDuties = []duty{
	{
		name: "work-permit-renewal", title: "Work permit renewal", owner: "sofia", inDays: 5, priority: high,
		description: "The application needs the employment contract and three pay slips.",
	},
	{
		name: "probation-reviews", title: "Probation reviews", owner: "tom", inDays: 10,
		description: "Three colleagues in customer support reach six months.",
	},
	{
		name: "fire-drill", title: "Fire drill", owner: "tom", inDays: 4,
		description: "Tell the building manager a day ahead.",
		then:        completed("Everyone was out in four minutes"),
	},
	{
		name: "health-insurance-plan", title: "Health insurance plan", owner: "sofia", inDays: 34, every: "1y", needsNotice: true,
		description: "Employees need two weeks to choose a plan.",
	},
	{
		name: "first-aid-certificates", title: "First aid certificates", owner: "tom", inDays: 52, every: "2y",
		description: "Each floor needs two trained employees.",
	},
	{
		name: "salary-review", title: "Salary review", owner: "ada", inDays: 77, every: "1y",
		description: "Managers get their budgets a month earlier.",
	},
	{
		name: "pay-gap-report", title: "Pay gap report", owner: "sofia", inDays: 112, every: "1y", priority: high,
		description: "Publish it on the website and send it to the regulator.",
	},
	{
		name: "pension-plan-declaration", title: "Pension plan declaration", owner: "sofia", inDays: 140, every: "3y",
		description: "Enroll eligible employees who opted out earlier.",
	},
	{
		name: "recruiting-agency-contract", title: "Recruiting agency contract", owner: "tom", inDays: 199, every: "1y", needsNotice: true,
		description: "Negotiate the fee if we hired more than ten people.",
	},
	{
		name: "workplace-safety-assessment", title: "Workplace safety assessment", owner: "tom", inDays: 261, every: "1y",
		description: "Include the warehouse and home offices.",
	},
}
