# SPDX-License-Identifier: GPL-3.0-or-later
# The only generated code: `messages` (no gRPC) and `rpc` (services). Never included by a header that many files use.
file(GLOB message_protos CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/indoubt/v1/*.proto)
set(service_protos ${message_protos})
list(FILTER service_protos INCLUDE REGEX "(peer_service|host_service|operator_service)\\.proto$")
set(lesson_proto ${CMAKE_CURRENT_SOURCE_DIR}/indoubt/v1/lesson.proto)
set(accounts_proto ${CMAKE_CURRENT_SOURCE_DIR}/indoubt/v1/accounts_service.proto)
list(REMOVE_ITEM message_protos ${service_protos} ${lesson_proto} ${accounts_proto})

# These files describe settings and small replies. Their messages are encoded by reflection, which takes far less code to compile. It is an
# option of protoc, not of the files, so that it does not affect the clients that users generate.
set(small_code backup causes closing lesson people recovery request_health risk rules scenario settlement store summary types operator_service)

function(indoubt_messages target)
  set(sources "")
  foreach(proto ${ARGN})
    cmake_path(GET proto STEM name)
    file(RELATIVE_PATH stem ${CMAKE_CURRENT_SOURCE_DIR} ${proto})
    string(REGEX REPLACE "(.*)\\.proto$" "${CMAKE_CURRENT_BINARY_DIR}/gen/\\1" stem ${stem})
    set(mode "")
    if(name IN_LIST small_code)
      set(mode code_size:)
    endif()
    add_custom_command(OUTPUT ${stem}.pb.cc ${stem}.pb.h DEPENDS ${proto} protobuf::protoc VERBATIM COMMENT "Generating ${name}.pb.cc"
                       COMMAND protobuf::protoc -I ${CMAKE_CURRENT_SOURCE_DIR} --cpp_out=${mode}gen ${proto})
    list(APPEND sources ${stem}.pb.cc ${stem}.pb.h)
  endforeach()
  file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/gen)
  add_library(${target} STATIC ${sources})
  target_include_directories(${target} SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR}/gen)
  target_link_libraries(${target} PUBLIC protobuf::libprotobuf Threads::Threads)
  set_target_properties(${target} PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
  target_compile_options(${target} PRIVATE -w)
endfunction()
indoubt_messages(messages ${message_protos})
# Generated files cannot share a translation unit, and most of a small one's compile time goes into these headers.
set(protobuf_headers message.h generated_message_bases.h generated_message_reflection.h generated_message_util.h extension_set.h
                     repeated_field.h unknown_field_set.h wire_format.h)
list(TRANSFORM protobuf_headers REPLACE "(.+)" "<google/protobuf/\\1>")
indoubt_precompile(messages ${protobuf_headers})
# Only the lessons' library reads these, so a change to the format rebuilds nothing else.
indoubt_messages(lesson_messages ${lesson_proto})
target_link_libraries(lesson_messages PUBLIC messages)
# Only accounts/remote reads these.
indoubt_messages(accounts_messages ${accounts_proto})
# Only net/etcd reads these.
indoubt_messages(etcd_messages ${CMAKE_CURRENT_SOURCE_DIR}/etcd/etcd.proto)
# What reflection tells of the services. Most hold no message, so nothing calls for these files, and a linker would leave them out.
indoubt_messages(service_descriptors ${service_protos})
target_link_libraries(service_descriptors PUBLIC messages)

add_library(rpc STATIC ${service_protos})
protobuf_generate(TARGET rpc LANGUAGE grpc GENERATE_EXTENSIONS .grpc.pb.h .grpc.pb.cc
                  PLUGIN protoc-gen-grpc=$<TARGET_FILE:gRPC::grpc_cpp_plugin> IMPORT_DIRS ${CMAKE_CURRENT_SOURCE_DIR}
                  PROTOC_OUT_DIR ${CMAKE_CURRENT_BINARY_DIR}/gen)
target_include_directories(rpc SYSTEM PUBLIC ${CMAKE_CURRENT_BINARY_DIR}/gen)
target_link_libraries(rpc PUBLIC $<LINK_LIBRARY:WHOLE_ARCHIVE,service_descriptors> messages gRPC::grpc++)
add_dependencies(rpc service_descriptors messages)
set_target_properties(rpc PROPERTIES AUTOMOC OFF)
target_compile_options(rpc PRIVATE -w)

# The sources of the OpenAPI description (backend/net/http/openapi.h). Generated code has no comments, so it needs its own descriptors.
set(embed_file ${PROJECT_SOURCE_DIR}/packaging/cmake/embed_file.cmake)
set(embed ${CMAKE_COMMAND} -Dscope=indoubt::http)
add_custom_command(OUTPUT descriptors_with_comments.cpp openapi_base.cpp feed_schema.cpp VERBATIM
                   DEPENDS ${message_protos} ${service_protos} openapi_base.json indoubt/v1/feed.schema.json ${embed_file} protobuf::protoc
                   COMMAND protobuf::protoc -I ${CMAKE_CURRENT_SOURCE_DIR} --include_imports --include_source_info -o api.descriptors indoubt/v1/operator_service.proto
                   COMMAND ${embed} -Dfile=api.descriptors -Dname=descriptors_with_comments -P ${embed_file}
                   COMMAND ${embed} -Dfile=${CMAKE_CURRENT_SOURCE_DIR}/openapi_base.json -Dname=openapi_base -P ${embed_file}
                   COMMAND ${embed} -Dfile=${CMAKE_CURRENT_SOURCE_DIR}/indoubt/v1/feed.schema.json -Dname=feed_schema -P ${embed_file})
add_library(api_descriptors STATIC ${CMAKE_CURRENT_BINARY_DIR}/descriptors_with_comments.cpp ${CMAKE_CURRENT_BINARY_DIR}/openapi_base.cpp
                                   ${CMAKE_CURRENT_BINARY_DIR}/feed_schema.cpp)
set_target_properties(api_descriptors PROPERTIES AUTOMOC OFF UNITY_BUILD OFF)
target_compile_features(api_descriptors PRIVATE cxx_std_23)
