//! ACLs, quotas and SCRAM users, as on a broker that has no authorizer and none of the others.

use crate::codec::fields::{code, reason};
use crate::codec::lists::{map, with_repeats};
use crate::codec::{Converted, admin_call};
use kafka_lab_sim::client::ErrorCode;
use kafka_lab_sim::client::admin as api;
use kafka_protocol::messages as wire;

pub(in crate::codec) fn describe_acls(_: wire::DescribeAclsRequest, _: i16) -> Converted<wire::DescribeAclsResponse> {
    admin_call(api::DescribeAclsRequest, |result, _| {
        message!(wire::DescribeAclsResponse { error_code: code(&result), error_message: reason(&result) })
    })
}

pub(in crate::codec) fn create_acls(request: wire::CreateAclsRequest, _: i16) -> Converted<wire::CreateAclsResponse> {
    use wire::create_acls_response::AclCreationResult;
    admin_call(api::CreateAclsRequest, move |result, _| {
        let result = message!(AclCreationResult { error_code: code(&result), error_message: reason(&result) });
        message!(wire::CreateAclsResponse { results: vec![result; request.creations.len()] })
    })
}

pub(in crate::codec) fn delete_acls(request: wire::DeleteAclsRequest, _: i16) -> Converted<wire::DeleteAclsResponse> {
    use wire::delete_acls_response::DeleteAclsFilterResult;
    admin_call(api::DeleteAclsRequest, move |result, _| {
        let result = message!(DeleteAclsFilterResult { error_code: code(&result), error_message: reason(&result) });
        message!(wire::DeleteAclsResponse { filter_results: vec![result; request.filters.len()] })
    })
}

pub(in crate::codec) fn describe_quotas(
    _: wire::DescribeClientQuotasRequest,
    _: i16,
) -> Converted<wire::DescribeClientQuotasResponse> {
    admin_call(api::DescribeClientQuotasRequest, |result, _| {
        message!(wire::DescribeClientQuotasResponse { error_code: code(&result), error_message: reason(&result) })
    })
}

pub(in crate::codec) fn describe_users(
    request: wire::DescribeUserScramCredentialsRequest,
    _: i16,
) -> Converted<wire::DescribeUserScramCredentialsResponse> {
    use wire::describe_user_scram_credentials_response::DescribeUserScramCredentialsResult as User;
    let results = map(with_repeats(request.users.unwrap_or_default(), |it| it.name.clone()), |(user, is_repeated)| {
        let result: api::AdminResult<()> = Err(match is_repeated {
            true => ErrorCode::DuplicateResource.because("The request names this user twice."),
            false => ErrorCode::ResourceNotFound.because("The lab has no SCRAM users."),
        });
        message!(User { user: user.name, error_code: code(&result), error_message: reason(&result) })
    });
    admin_call(api::DescribeUserScramCredentialsRequest, |result, _| {
        let (error_code, error_message) = (code(&result), reason(&result));
        message!(wire::DescribeUserScramCredentialsResponse { error_code, error_message, results })
    })
}
